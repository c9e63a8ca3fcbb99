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
      <description>How fast a run is told: 2 is twice as fast as usual. At 0 it plays steadily, at the playback speed.</description>
    </key>
    <key name="memory-limit" type="u">
      <range min="16" max="1048576"/>
      <default>1024</default>
      <summary>Memory for a run</summary>
      <description>How many MiB the events of a run may take. When they take more, the oldest ones are forgotten. The branch that was watched before may take as much again, and all other branches together 256 MiB.</description>
    </key>
    <key name="code-pane-width" type="i">
      <default>372</default>
      <summary>Width of the code pane</summary>
      <description>Width of the pane with the algorithm’s code, in pixels.</description>
    </key>
    <key name="timeline-pane-height" type="i">
      <default>216</default>
      <summary>Height of the timeline</summary>
      <description>Height of the timeline below the stage, in pixels.</description>
    </key>
    <key name="show-timeline" type="b">
      <default>false</default>
      <summary>Whether the timeline is shown</summary>
      <description>If true, the timeline is shown below the stage.</description>
    </key>
    <key name="has-crashed-node" type="b">
      <default>false</default>
      <summary>Whether a node was ever crashed by hand</summary>
      <description>If false, a note says how, and the window shows only what one needs first.</description>
    </key>
    <key name="recent-files" type="as">
      <default>[]</default>
      <summary>Files that were opened or saved lately</summary>
      <description>Their addresses, the newest first.</description>
    </key>
    <key name="show-inspector" type="b">
      <default>false</default>
      <summary>Whether the inspector is shown</summary>
      <description>If true, a node’s inspector is shown in the place of the code.</description>
    </key>
    <key name="show-heartbeats" type="b">
      <default>false</default>
      <summary>Whether heartbeats are shown</summary>
      <description>If true, the log lists heartbeat messages too.</description>
    </key>
    <key name="lessons" type="a{si}">
      <default>{}</default>
      <summary>How far the lessons are</summary>
      <description>For each lesson that was begun, the number of steps that are done; after the last one, so many more as questions were answered right at the first try.</description>
    </key>
    <key name="challenges" type="a{si}">
      <default>{}</default>
      <summary>The challenges that are won</summary>
      <description>For each challenge that was won, the fewest interventions that it took.</description>
    </key>
  </schema>
</schemalist>
