<?xml version="1.0" encoding="UTF-8"?>
<gresources>
  <gresource prefix="/org/elector/Elector">
    <file preprocess="xml-stripblanks" alias="elector-brief.ui">learn/elector-brief.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-card.ui">learn/elector-card.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-outage.ui">learn/elector-outage.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-branch-button.ui">simulate/elector-branch-button.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-branch-row.ui">simulate/elector-branch-row.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-client-box.ui">simulate/elector-client-box.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-algorithm-chooser.ui">code/elector-algorithm-chooser.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-code-view.ui">code/elector-code-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-output-view.ui">debug/elector-output-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-variable-table.ui">debug/elector-variable-table.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-bugs-view.ui">code/elector-bugs-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-failure-view.ui">code/elector-failure-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-find-bar.ui">code/elector-find-bar.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-trial-view.ui">code/elector-trial-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-contestant.ui">showdown/elector-contestant.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-controls.ui">simulate/elector-controls.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-fuzz-view.ui">lab/elector-fuzz-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-go-popover.ui">simulate/elector-go-popover.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-experiment-view.ui">lab/elector-experiment-view.ui</file>
    <file preprocess="xml-stripblanks">elector-export-dialog.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-guarantees-button.ui">simulate/elector-guarantees-button.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-headline.ui">simulate/elector-headline.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-status-view.ui">simulate/elector-status-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-inspector-row.ui">simulate/elector-inspector-row.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-inspector.ui">simulate/elector-inspector.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-job-bar.ui">widgets/elector-job-bar.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-lab-page.ui">lab/elector-lab-page.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-learn-page.ui">learn/elector-learn-page.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-lesson-bar.ui">learn/elector-lesson-bar.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-lesson-export-dialog.ui">learn/elector-lesson-export-dialog.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-slides-dialog.ui">learn/elector-slides-dialog.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-library-popover.ui">simulate/elector-library-popover.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-link-dialog.ui">stage/elector-link-dialog.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-log-lines.ui">logs/elector-log-lines.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-loss-list.ui">logs/elector-loss-list.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-logs-page.ui">logs/elector-logs-page.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-report-view.ui">logs/elector-report-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-log-row.ui">simulate/elector-log-row.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-log-view.ui">simulate/elector-log-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-quality.ui">simulate/elector-quality.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-checker-form.ui">lab/elector-checker-form.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-plot.ui">lab/elector-plot.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-question-view.ui">lab/elector-question-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-forecast-view.ui">lab/elector-forecast-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-settings-view.ui">lab/elector-settings-view.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-setup-panel.ui">setup/elector-setup-panel.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-time-bar.ui">simulate/elector-time-bar.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-contestant-details.ui">showdown/elector-contestant-details.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-showdown-details.ui">showdown/elector-showdown-details.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-showdown-page.ui">showdown/elector-showdown-page.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-side-panel.ui">simulate/elector-side-panel.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-timeline.ui">timeline/elector-timeline.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-troubles.ui">simulate/elector-troubles.ui</file>
    <file preprocess="xml-stripblanks" alias="elector-simulate-page.ui">simulate/elector-simulate-page.ui</file>
    <file preprocess="xml-stripblanks">elector-window.ui</file>
    <file alias="lab.css">lab/lab.css</file>
    <file alias="learn.css">learn/learn.css</file>
    <file alias="lesson.css">learn/lesson.css</file>
    <file alias="logs.css">logs/logs.css</file>
    <file>panels.css</file>
    <file alias="setup.css">setup/setup.css</file>
    <file alias="showdown.css">showdown/showdown.css</file>
    <file alias="stage.css">stage/stage.css</file>
    <file>style.css</file>
    <file alias="timeline.css">timeline/timeline.css</file>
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
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-rename-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-showdown-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-step-back-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-step-forward-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-waiting-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-wrong-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-zoom-fit-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-zoom-in-symbolic.svg</file>
    <file preprocess="xml-stripblanks">icons/scalable/actions/elector-zoom-out-symbolic.svg</file>
  </gresource>
</gresources>
