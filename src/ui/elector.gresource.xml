<?xml version="1.0" encoding="UTF-8"?>
<gresources>
  <gresource prefix="/org/elector/Elector">
    <file preprocess="xml-stripblanks" alias="elector-brief.ui">pages/learn/elector-brief.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-card.ui">pages/learn/elector-card.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-outage.ui">pages/learn/elector-outage.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-branch-button.ui">pages/simulate/elector-branch-button.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-branch-row.ui">pages/simulate/elector-branch-row.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-client-box.ui">views/controls/elector-client-box.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-algorithm-chooser.ui">views/code/elector-algorithm-chooser.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-code-view.ui">views/code/elector-code-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-output-view.ui">views/debug/elector-output-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-variable-table.ui">views/debug/elector-variable-table.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-bugs-view.ui">views/code/elector-bugs-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-failure-view.ui">views/code/elector-failure-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-find-bar.ui">views/code/elector-find-bar.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-step-view.ui">views/code/elector-step-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-trial-view.ui">views/code/elector-trial-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-contestant.ui">pages/showdown/elector-contestant.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-controls.ui">views/controls/elector-controls.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-fuzz-view.ui">pages/lab/elector-fuzz-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-go-popover.ui">views/controls/elector-go-popover.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-experiment-view.ui">pages/lab/elector-experiment-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-export-dialog.ui">views/export/elector-export-dialog.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-guarantees-button.ui">views/headline/elector-guarantees-button.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-headline.ui">views/headline/elector-headline.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-status-view.ui">views/headline/elector-status-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-inspector-row.ui">pages/simulate/elector-inspector-row.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-inspector.ui">pages/simulate/elector-inspector.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-job-bar.ui">widgets/elector-job-bar.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-lab-page.ui">pages/lab/elector-lab-page.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-learn-page.ui">pages/learn/elector-learn-page.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-lesson-bar.ui">views/lesson/elector-lesson-bar.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-lesson-export-dialog.ui">views/export/elector-lesson-export-dialog.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-slides-dialog.ui">views/export/elector-slides-dialog.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-library-popover.ui">pages/simulate/elector-library-popover.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-link-dialog.ui">views/stage/elector-link-dialog.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-log-lines.ui">views/replay/elector-log-lines.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-loss-list.ui">views/replay/elector-loss-list.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-logs-page.ui">pages/logs/elector-logs-page.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-report-view.ui">pages/logs/elector-report-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-log-row.ui">pages/simulate/elector-log-row.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-log-view.ui">pages/simulate/elector-log-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-quality.ui">widgets/elector-quality.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-checker-form.ui">pages/lab/elector-checker-form.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-plot.ui">widgets/elector-plot.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-question-view.ui">pages/lab/elector-question-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-forecast-view.ui">pages/lab/elector-forecast-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-settings-view.ui">pages/lab/elector-settings-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-setup-panel.ui">views/setup/elector-setup-panel.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-time-bar.ui">views/controls/elector-time-bar.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-contestant-details.ui">pages/showdown/elector-contestant-details.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-showdown-details.ui">pages/showdown/elector-showdown-details.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-showdown-page.ui">pages/showdown/elector-showdown-page.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-side-panel.ui">pages/simulate/elector-side-panel.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-timeline.ui">views/timeline/elector-timeline.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-troubles.ui">views/controls/elector-troubles.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-simulate-page.ui">pages/simulate/elector-simulate-page.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-window.ui">window/elector-window.ui</file>
    <file alias="lab.css">pages/lab/lab.css</file>
    <file alias="learn.css">pages/learn/learn.css</file>
    <file alias="lesson.css">views/lesson/lesson.css</file>
    <file alias="logs.css">pages/logs/logs.css</file>
    <file>panels.css</file>
    <file alias="setup.css">views/setup/setup.css</file>
    <file alias="showdown.css">pages/showdown/showdown.css</file>
    <file alias="stage.css">views/stage/stage.css</file>
    <file>style.css</file>
    <file alias="timeline.css">views/timeline/timeline.css</file>
    <file alias="icons/scalable/apps/org.elector.Elector.svg">../../data/icons/hicolor/scalable/apps/org.elector.Elector.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-branch-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-crown-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-side-panel-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-slow-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-split-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-join-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-block-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-diagram-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-messages-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-more-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-heartbeat-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-hint-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-holds-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-inspect-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-lab-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-open-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-pin-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-redo-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-rename-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-showdown-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-step-back-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-step-forward-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-next-key-event-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-undo-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-waiting-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-wrong-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-zoom-fit-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-zoom-in-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-zoom-out-symbolic.svg</file>
  </gresource>
</gresources>
