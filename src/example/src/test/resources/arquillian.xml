<arquillian xmlns="http://jboss.org/schema/arquillian">
  <container qualifier="wildfly" default="true">
    <configuration>
      <property name="jbossHome">${wildfly.home}</property>
      <property name="startupTimeoutInSeconds">300</property>
      <property name="managementPort">19990</property>
      <!-- This node has issued no token, so the shop logs in as admin. -->
      <property name="javaVmArguments">
        -Djboss.http.port=18080 -Djboss.https.port=0 -Djboss.management.http.port=19990 -Dparley.hazelcast.port=15701
        -Dparley.client.nodes=http://127.0.0.1:18080 -Dparley.client.token-file= -Dparley.client.user=admin
        -Dparley.client.password-file=${jboss.server.data.dir}/parley-admin-password
      </property>
    </configuration>
  </container>
</arquillian>
