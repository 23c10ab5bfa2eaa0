<?xml version="1.0" encoding="UTF-8"?>
<!-- Distributed with parley-core.jar, which the main pom.xml builds. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.parley</groupId>
  <artifactId>parley-core</artifactId>
  <version>2.0.0-SNAPSHOT</version>
</project>
