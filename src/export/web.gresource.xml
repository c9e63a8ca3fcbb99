<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: GPL-3.0-or-later -->
<gresources>
  <gresource prefix="/org/elector/Elector">
    <file>web/index.js</file>
    <file>web/page.css</file>
    <file>web/player.js</file>
  </gresource>
</gresources>
