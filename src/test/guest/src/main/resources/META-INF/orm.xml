<?xml version="1.0" encoding="UTF-8"?>
<!-- A node that read this would fail on its version, or look for its tables under other names. -->
<entity-mappings xmlns="https://jakarta.ee/xml/ns/persistence/orm" version="3.2">
  <persistence-unit-metadata>
    <persistence-unit-defaults>
      <delimited-identifiers/>
    </persistence-unit-defaults>
  </persistence-unit-metadata>
</entity-mappings>
