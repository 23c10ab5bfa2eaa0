<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE payara-web-app PUBLIC "-//Payara.fish//DTD Payara Server 4 Servlet 3.0//EN"
  "https://raw.githubusercontent.com/payara/Payara-Server-Documentation/main/schemas/payara-web-app_4.dtd">
<payara-web-app>
  <context-root>/parley</context-root>
  <resource-ref>
    <res-ref-name>jdbc/parley</res-ref-name>
    <jndi-name>jdbc/parley</jndi-name>
  </resource-ref>
  <!-- The WAR's own libraries come first: this server has another Hazelcast. -->
  <class-loader delegate="false"/>
</payara-web-app>
