<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: GPL-3.0-or-later -->
<schemalist gettext-domain="elector">
  <schema id="org.elector.Elector" path="/org/elector/Elector/">
    <key name="window-width" type="i">
      <default>1280</default>
      <summary>Window width</summary>
      <description>Width of the window when it is not maximized, in pixels.</description>
    </key>
    <key name="window-height" type="i">
      <default>800</default>
      <summary>Window height</summary>
      <description>Height of the window when it is not maximized, in pixels.</description>
    </key>
    <key name="window-maximized" type="b">
      <default>false</default>
      <summary>Whether the window is maximized</summary>
      <description>If true, the window opens maximized.</description>
    </key>
    <key name="speed" type="d">
      <range min="0.001" max="100"/>
      <default>0.1</default>
      <summary>Playback speed</summary>
      <description>Seconds of the run that pass in one second of real time.</description>
    </key>
    <key name="pace" type="d">
      <range min="0" max="100"/>
      <default>1</default>
      <summary>Guided pace</summary>
      <description>Speed of guided playback: 2 is twice the normal pace. At 0, the run plays at the constant playback speed.</description>
    </key>
    <key name="force-screen-reader-mode" type="b">
      <default>false</default>
      <summary>Whether screen reader mode is forced on</summary>
      <description>If true, the window behaves as if a screen reader were on, even if it finds none.</description>
    </key>
    <key name="pause-at-key-events" type="mb">
      <default>nothing</default>
      <summary>Whether playback pauses at each key event</summary>
      <description>If it is not set, playback pauses while a screen reader is on.</description>
    </key>
    <key name="memory-limit" type="u">
      <range min="16" max="1048576"/>
      <default>1024</default>
      <summary>Memory for a run</summary>
      <description>The memory for the events of a run, in MiB. Beyond it, the oldest events are dropped. The previously shown branch may use the same amount, and all other branches together 256 MiB.</description>
    </key>
    <key name="code-pane-width" type="i">
      <default>372</default>
      <summary>Width of the code pane</summary>
      <description>Width of the pane with the algorithm’s code, in pixels. By default the pane is widened until the listings fit.</description>
    </key>
    <key name="use-writing-layout" type="b">
      <default>true</default>
      <summary>Whether editing uses the writing layout</summary>
      <description>If true, the code has the full height of the window while an algorithm is edited.</description>
    </key>
    <key name="writing-code-width" type="i">
      <default>0</default>
      <summary>Width of the code in the writing layout</summary>
      <description>In pixels. By default it depends on the font and the window.</description>
    </key>
    <key name="variables-pane-height" type="i">
      <default>200</default>
      <summary>Height of the variables, output and events below the stage</summary>
      <description>In pixels.</description>
    </key>
    <key name="writing-tabs-height" type="i">
      <default>400</default>
      <summary>Height of the tabs in the writing layout</summary>
      <description>Height of the tabs below the stage while they include an assignment’s, in pixels.</description>
    </key>
    <key name="writing-tabs-width" type="i">
      <default>350</default>
      <summary>Width of an assignment’s tabs beside the stage</summary>
      <description>Width of the task and the checks in a wide window, in pixels.</description>
    </key>
    <key name="timeline-pane-height" type="i">
      <default>290</default>
      <summary>Height of the diagram</summary>
      <description>Height of the diagram below the stage, in pixels.</description>
    </key>
    <key name="show-timeline" type="b">
      <default>false</default>
      <summary>Whether the diagram is shown</summary>
      <description>If true, the diagram is shown below the stage.</description>
    </key>
    <key name="show-messages" type="b">
      <default>true</default>
      <summary>Whether the diagram shows messages</summary>
      <description>If false, the diagram shows only the roles and the timeouts.</description>
    </key>
    <key name="diagram-axis" type="s">
      <choices>
        <choice value="default"/>
        <choice value="events"/>
        <choice value="time"/>
      </choices>
      <default>"default"</default>
      <summary>The axis of the diagram</summary>
      <description>“events” gives each event a step, and “time” draws to scale. The default is by event, unless durations are the point.</description>
    </key>
    <key name="has-crashed-node" type="b">
      <default>false</default>
      <summary>Whether the user has ever crashed a node</summary>
      <description>If false, a hint explains how, and the window shows only the basic controls.</description>
    </key>
    <key name="recent-files" type="as">
      <default>[]</default>
      <summary>Recent files</summary>
      <description>Their URIs, newest first.</description>
    </key>
    <key name="last-program" type="(ss)">
      <default>('', '')</default>
      <summary>The last program that was run</summary>
      <description>The command and the working folder that “Run a Program” suggests. It is never started without being asked for.</description>
    </key>
    <key name="code-view" type="s">
      <choices>
        <choice value=""/>
        <choice value="step"/>
        <choice value="all"/>
      </choices>
      <default>''</default>
      <summary>The view that was chosen for the code</summary>
      <description>“step” is This Step, and “all” is All Code. If it is empty, the first step switches to This Step.</description>
    </key>
    <key name="show-inspector" type="b">
      <default>false</default>
      <summary>Whether the inspector is shown</summary>
      <description>If true, the node inspector is shown instead of the code.</description>
    </key>
    <key name="show-heartbeats" type="b">
      <default>false</default>
      <summary>Whether heartbeats are shown</summary>
      <description>If true, the event log also lists heartbeats.</description>
    </key>
    <key name="lessons" type="a{si}">
      <default>{}</default>
      <summary>Lesson progress</summary>
      <description>For each lesson that was started, the number of completed steps; once it is finished, the number of questions answered correctly on the first try is added.</description>
    </key>
    <key name="challenges" type="a{si}">
      <default>{}</default>
      <summary>Completed challenges</summary>
      <description>For each completed challenge, the fewest interventions that were needed.</description>
    </key>
  </schema>
</schemalist>
