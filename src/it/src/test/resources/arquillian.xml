<?xml version="1.0" encoding="UTF-8"?>
<arquillian xmlns="http://jboss.org/schema/arquillian" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
            xsi:schemaLocation="http://jboss.org/schema/arquillian http://jboss.org/schema/arquillian/arquillian_1_0.xsd">

  <!-- The nodes of one cluster; a test starts and stops them by hand, and says on which server they run. Each keeps its
       database and its logs under ${it.nodes}/<node>, from start to start; its server directory is made anew at each start. -->
  <group qualifier="cluster" default="true">
    <container qualifier="n1" mode="manual" default="true">
      <configuration>
        <property name="node">n1</property>
      </configuration>
    </container>
    <container qualifier="n2" mode="manual">
      <configuration>
        <property name="node">n2</property>
      </configuration>
    </container>
    <container qualifier="n3" mode="manual">
      <configuration>
        <property name="node">n3</property>
      </configuration>
    </container>
    <container qualifier="n4" mode="manual">
      <configuration>
        <property name="node">n4</property>
      </configuration>
    </container>
  </group>
</arquillian>
