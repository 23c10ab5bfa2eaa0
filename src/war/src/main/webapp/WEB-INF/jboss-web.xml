<?xml version="1.0" encoding="UTF-8"?>
<jboss-web xmlns="urn:jboss:jbossas:web:15.0">
  <context-root>/parley</context-root>
  <resource-ref>
    <res-ref-name>jdbc/parley</res-ref-name>
    <jndi-name>java:/jdbc/parley</jndi-name>
  </resource-ref>
  <!-- Opens no connection unless FallbackActivator puts it in place of java:/jdbc/parley. -->
  <data-source>
    <name>java:/jdbc/embedded-parley</name>
    <class-name>io.parley.stock.FallbackDataSource</class-name>
    <user>sa</user>
    <password>sa</password>
    <max-pool-size>20</max-pool-size>
    <min-pool-size>2</min-pool-size>
  </data-source>
</jboss-web>
