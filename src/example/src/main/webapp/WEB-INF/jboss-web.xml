<jboss-web xmlns="http://www.jboss.com/xml/ns/javaee">
  <!-- This overrides the definition in OrderTable, because WildFly expands no property in an annotation. -->
  <data-source>
    <name>java:app/jdbc/shop</name>
    <class-name>org.h2.jdbcx.JdbcDataSource</class-name>
    <url>jdbc:h2:file:${application.data.dir,jboss.server.data.dir}/shop;WRITE_DELAY=0;DB_CLOSE_ON_EXIT=FALSE</url>
    <user>shop</user>
    <password>shop</password>
  </data-source>
</jboss-web>
