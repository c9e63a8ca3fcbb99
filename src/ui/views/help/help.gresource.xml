<?xml version="1.0" encoding="UTF-8"?>
<gresources>
  <gresource prefix="/org/elector/Elector">
    <file preprocess="xml-stripblanks">elector-help-window.ui</file>
    <file>help.css</file>
  </gresource>
</gresources>
