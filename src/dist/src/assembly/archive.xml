<?xml version="1.0" encoding="UTF-8"?>
<!-- The distribution's folder as one file. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>archive</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <fileSets>
    <fileSet>
      <directory>${stage}/${distribution}</directory>
      <outputDirectory>.</outputDirectory>
      <useDefaultExcludes>false</useDefaultExcludes>
      <directoryMode>755</directoryMode>
      <fileMode>644</fileMode>
      <excludes>
        <exclude>bin/*</exclude>
        <exclude>server-config/*/*.sh</exclude>
        <exclude>wildfly/bin/*.sh</exclude>
      </excludes>
    </fileSet>
    <fileSet>
      <directory>${stage}/${distribution}</directory>
      <outputDirectory>.</outputDirectory>
      <fileMode>755</fileMode>
      <includes>
        <include>bin/*</include>
        <include>server-config/*/*.sh</include>
        <include>wildfly/bin/*.sh</include>
      </includes>
    </fileSet>
  </fileSets>
</assembly>
