<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: GPL-3.0-or-later -->
<gresources>
  <gresource prefix="/org/elector/Elector">
    <file preprocess="xml-stripblanks">elector-exercise-form.ui</file>
    <file preprocess="xml-stripblanks">elector-exercise-page.ui</file>
    <file preprocess="xml-stripblanks">elector-exercise-quiz.ui</file>
    <file>textbook.css</file>
  </gresource>
</gresources>
