<?xml version="1.0" encoding="UTF-8"?>
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee https://jakarta.ee/xml/ns/jakartaee/web-app_6_0.xsd"
         version="6.0">
  <display-name>Parley</display-name>

  <!-- WildFly: JSON-B stays, whatever annotations a library in the WAR carries. -->
  <context-param>
    <param-name>resteasy.preferJacksonOverJsonB</param-name>
    <param-value>false</param-value>
  </context-param>

  <!-- WildFly: a stored media type is given back as it was written, without a charset that nobody named. -->
  <context-param>
    <param-name>resteasy.add.charset</param-name>
    <param-value>false</param-value>
  </context-param>

  <!-- WildFly: a merge patch is read by the call itself, not turned into a GET and a full write. -->
  <context-param>
    <param-name>resteasy.patchfilter.disabled</param-name>
    <param-value>true</param-value>
  </context-param>

  <!-- The paths of DirectCalls use no request, session or conversation scope, so Weld need not set them up. -->
  <context-param>
    <param-name>org.jboss.weld.context.mapping</param-name>
    <param-value>(?!/api/v1/(log/entries|streams/[\w.-]+/entries|batch|reads|(counters|maxima|registers|sets|maps)/.+)$).*</param-value>
  </context-param>

  <!-- In this order: who may call comes first. What waits for its body goes on behind the guard. -->
  <filter>
    <filter-name>guard</filter-name>
    <filter-class>io.parley.api.guard.RequestGuard</filter-class>
    <async-supported>true</async-supported>
  </filter>
  <filter>
    <filter-name>pending-responses</filter-name>
    <filter-class>io.parley.api.response.PendingResponses</filter-class>
    <async-supported>true</async-supported>
  </filter>
  <filter>
    <filter-name>direct-calls</filter-name>
    <filter-class>io.parley.api.DirectCalls</filter-class>
    <async-supported>true</async-supported>
  </filter>
  <filter-mapping>
    <filter-name>guard</filter-name>
    <url-pattern>/*</url-pattern>
  </filter-mapping>
  <filter-mapping>
    <filter-name>pending-responses</filter-name>
    <url-pattern>/api/*</url-pattern>
    <dispatcher>REQUEST</dispatcher>
    <dispatcher>ASYNC</dispatcher>
  </filter-mapping>
  <filter-mapping>
    <filter-name>direct-calls</filter-name>
    <url-pattern>/api/*</url-pattern>
    <dispatcher>REQUEST</dispatcher>
    <dispatcher>ASYNC</dispatcher>
  </filter-mapping>

  <!-- The last one to be loaded; it has no path. -->
  <servlet>
    <servlet-name>after-deployment</servlet-name>
    <servlet-class>io.parley.timer.AfterDeployment</servlet-class>
    <load-on-startup>2147483647</load-on-startup>
  </servlet>

  <!-- What the server itself refuses is a problem too. -->
  <error-page>
    <location>/error</location>
  </error-page>

  <!-- The descriptors of the servers say which one it is: where nothing does, it is the default one, which is somebody else's. -->
  <resource-ref>
    <res-ref-name>jdbc/parley</res-ref-name>
    <res-type>javax.sql.DataSource</res-type>
    <res-auth>Container</res-auth>
  </resource-ref>
</web-app>
