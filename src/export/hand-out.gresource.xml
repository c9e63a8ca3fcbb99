<?xml version="1.0" encoding="UTF-8"?>
<gresources>
  <gresource prefix="/org/elector/Elector">
    <file>hand-out.html</file>
  </gresource>
</gresources>
