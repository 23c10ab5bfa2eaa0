<?xml version="1.0" encoding="UTF-8"?>
<jboss-deployment-structure xmlns="urn:jboss:deployment-structure:1.3">
  <deployment>
    <dependencies>
      <!-- Hazelcast needs sun.misc.Unsafe, and looks for the socket options of jdk.net. -->
      <module name="jdk.unsupported"/>
      <module name="jdk.net"/>
      <!-- Lucene asks the JVM for the sizes of objects, and warns at each start if it cannot. -->
      <module name="jdk.management" optional="true"/>
      <!-- For the embedded database of a server without jdbc/parley. -->
      <module name="com.h2database.h2" optional="true"/>
      <module name="org.jboss.msc"/>
      <!-- Without the health subsystem, each health check would fail to load and log a stack trace. -->
      <module name="org.eclipse.microprofile.health.api" optional="true"/>
    </dependencies>
    <exclusions>
      <!-- Some versions give it to every application; the WAR has its own. -->
      <module name="io.micrometer"/>
      <!-- Would look at each call, and finds nothing to validate: the calls do it themselves. -->
      <module name="org.jboss.resteasy.resteasy-validator-provider"/>
      <!-- Formats that the API does not speak. Loading them slows each start. -->
      <module name="org.jboss.resteasy.resteasy-atom-provider"/>
      <module name="org.jboss.resteasy.resteasy-crypto"/>
      <module name="org.jboss.resteasy.resteasy-jaxb-provider"/>
      <module name="org.jboss.resteasy.resteasy-multipart-provider"/>
    </exclusions>
  </deployment>
</jboss-deployment-structure>
