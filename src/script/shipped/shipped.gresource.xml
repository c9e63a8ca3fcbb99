<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: GPL-3.0-or-later -->
<gresources>
  <gresource prefix="/org/elector/Elector/algorithms">
    <file>hirschberg-sinclair.json</file>
    <file>hirschberg-sinclair.py</file>
    <file>no-leader.json</file>
    <file>no-leader.py</file>
    <file>ring-list.json</file>
    <file>ring-list.py</file>
    <file>zookeeper.json</file>
    <file>zookeeper.py</file>
  </gresource>
</gresources>
