ui_sources += files(
  'candidate-cards.c',
  'elector-exercise-figure.c',
  'elector-exercise-form.c',
  'elector-exercise-page.c',
  'elector-exercise-quiz.c',
  'exercise-cards.c',
  'exercise-print.c',
  'exercise-slides.c',
)

ui_resources += gnome.compile_resources('textbook-resources', 'textbook.gresource.xml', c_name: 'elector_textbook')
