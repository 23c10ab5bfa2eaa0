<?xml version="1.0" encoding="UTF-8"?>
<!-- Installed with parley-client.jar, which the main pom.xml builds. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.parley</groupId>
  <artifactId>parley-client</artifactId>
  <version>2.0.0-SNAPSHOT</version>
  <name>Parley client</name>
  <dependencies>
    <!-- JSON-B, for Codec.json outside a Jakarta EE server. -->
    <dependency>
      <groupId>org.eclipse</groupId>
      <artifactId>yasson</artifactId>
      <version>3.0.5</version>
      <scope>runtime</scope>
    </dependency>
    <!-- Yasson would bring a version that has CVE-2026-9563. -->
    <dependency>
      <groupId>org.eclipse.parsson</groupId>
      <artifactId>parsson</artifactId>
      <version>1.1.9</version>
      <scope>runtime</scope>
    </dependency>
  </dependencies>
</project>
