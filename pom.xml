<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.parley</groupId>
  <artifactId>parley-root</artifactId>
  <version>2.0.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <description>Replicated state for Java: counters, registers, sets, maps, a log and checkpoints</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <!-- The README says what each module is for. Profiles add src/jmh and src/kafka. -->
  <modules>
    <module>src/parent</module>
    <module>src/core</module>
    <module>src/text</module>
    <module>src/client</module>
    <module>src/postgres</module>
    <module>src/node</module>
    <module>src/run</module>
    <module>src/server</module>
    <module>src/billing</module>
    <module>src/testing</module>
    <module>src/cli</module>
    <module>src/war</module>
    <module>src/appservers</module>
    <module>src/dist</module>
    <module>src/it</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- WildFly decides the lines of Jakarta EE, Hibernate, H2, Undertow and RESTEasy. -->
    <wildfly.version>39.0.1.Final</wildfly.version>
    <undertow.version>2.3.27.Final</undertow.version>
    <resteasy.version>6.2.20.Final</resteasy.version>
    <!-- For WildFly, whose own line 2.20 gets no fixes. The annotations have no patch number. -->
    <wildfly.jackson.line>2.21</wildfly.jackson.line>
    <wildfly.jackson.version>${wildfly.jackson.line}.10</wildfly.jackson.version>
    <payara.version>7.2025.1</payara.version>
    <hibernate.version>6.6.59.Final</hibernate.version>
    <hazelcast.version>5.7.0</hazelcast.version>
    <flyway.version>13.15.0</flyway.version>
    <protobuf.version>4.37.1</protobuf.version>
    <!-- Lucene 10 cannot use the stored indexes, so every upgraded node would have to build them again. -->
    <lucene.version>9.12.3</lucene.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <micrometer.version>1.18.1</micrometer.version>
    <awssdk.version>2.61.10</awssdk.version>
    <kafka.version>4.4.0</kafka.version>
    <pekko.version>1.7.1</pekko.version>
    <slf4j.version>2.0.20</slf4j.version>
    <picocli.version>4.7.7</picocli.version>
    <gson.version>2.15.0</gson.version>
    <json-api.version>2.1.3</json-api.version>
    <parsson.version>1.1.9</parsson.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <commons-lang3.version>3.22.0</commons-lang3.version>
    <commons-csv.version>1.14.1</commons-csv.version>
    <commons-io.version>2.22.0</commons-io.version>
    <commons-codec.version>1.23.0</commons-codec.version>
    <caffeine.version>3.3.1</caffeine.version>
    <h2.version>2.2.224</h2.version>
    <!-- Also in server-config/wildfly/postgresql/module.xml. -->
    <postgresql.version>42.7.15</postgresql.version>
    <!-- Another major version would not open the data of an existing local cluster. -->
    <postgresql.linux.version>15.20.0</postgresql.linux.version>
    <!-- For macOS and Alpine. -->
    <postgresql.other.version>15.19.0</postgresql.other.version>
    <junit.version>6.1.3</junit.version>
    <surefire.version>3.7.0</surefire.version>
    <jqwik.version>1.9.3</jqwik.version>
    <archunit.version>1.5.1</archunit.version>
    <jazzer.version>0.30.0</jazzer.version>
    <cloudevents.version>5.1.0</cloudevents.version>
    <selenium.version>4.55.0</selenium.version>
    <keycloak.version>26.7.3</keycloak.version>
    <uplot.version>1.6.30</uplot.version>
    <marked.version>18.1.3</marked.version>
    <arquillian.version>1.10.2.Final</arquillian.version>
    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <jspecify.version>1.0.1</jspecify.version>
    <jakartaee.version>10.0.0</jakartaee.version>
    <persistence-api.version>3.1.0</persistence-api.version>
    <servlet-api.version>6.0.0</servlet-api.version>
    <rest-api.version>3.1.0</rest-api.version>
    <config-api.version>3.1.3</config-api.version>
    <health-api.version>4.0.2</health-api.version>
    <grizzly.version>4.0.2</grizzly.version>
    <msc.version>1.5.6.Final</msc.version>
    <nimbus-jose.version>10.11.2</nimbus-jose.version>
    <nimbus-oidc.version>11.39.1</nimbus-oidc.version>
    <prometheus.version>1.10.0</prometheus.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <xz.version>1.13</xz.version>
    <byte-buddy.version>1.17.8</byte-buddy.version>
    <yasson.version>3.0.5</yasson.version>
    <hikari.version>7.1.0</hikari.version>
    <snakeyaml.version>2.7</snakeyaml.version>
    <webhooks.version>1.3.0</webhooks.version>
    <japicmp.version>1.1.0</japicmp.version>
    <schema-validator.version>2.0.8</schema-validator.version>
    <kubernetes.version>27.0.1</kubernetes.version>
    <axe.version>4.6.3</axe.version>
    <wildfly-tools.version>1.2.4.Final</wildfly-tools.version>
    <wildfly-client.version>28.0.1.Final</wildfly-client.version>
    <jackson.version>2.23.1</jackson.version>
    <rocksdb.version>10.1.3</rocksdb.version>
    <!-- Kafka would bring versions of these three that have CVE-2026-108106, CVE-2026-106451, GHSA-48mj-8f7c-7qfm and
         GHSA-c62c-wjcx-gjxx. -->
    <snappy.version>1.1.10.13</snappy.version>
    <lz4.version>1.17.1</lz4.version>
    <zstd.version>1.6.0-3</zstd.version>
    <!-- Later versions, up to 5.7, lose a refusal that comes over TLS before the body is sent; see HttpCallsTest. -->
    <httpclient.version>5.6.4</httpclient.version>

    <!-- Everything that the build writes lies under the top folder "target". -->
    <root>${maven.multiModuleProjectDirectory}</root>
    <output>${root}/target</output>
    <modules.output>${output}/modules</modules.output>
    <jars.output>${project.build.directory}</jars.output>
    <servers>${output}/server</servers>
    <wildfly.home>${servers}/wildfly-${wildfly.version}</wildfly.home>
    <payara.home>${servers}/payara7</payara.home>

    <!-- Only a module that is above billing may depend on it, and says so. -->
    <needs.billing>false</needs.billing>
    <!-- The profile "run" skips what a cluster does not need: Javadoc, the test jar and the bill of materials. -->
    <extras.skip>false</extras.skip>

    <!-- The default tier of tests, which the profiles change. Surefire and Failsafe both read excludedGroups. -->
    <excludedGroups>full</excludedGroups>
    <surefire.excludesFile>${root}/src/test/extended.txt</surefire.excludesFile>
    <parley.sim.seeds>10</parley.sim.seeds>
    <parley.trials.percent>10</parley.trials.percent>
    <test.reports>${output}</test.reports>
    <!-- Some tests wait, so a large module runs more at once than there are processors. -->
    <test.forks>3</test.forks>
    <!-- Fuzz tests replay the inputs in src/test/resources without instrumentation; the profiles "fuzz" and "soak" search for more. -->
    <jazzer.hooks>false</jazzer.hooks>
    <!-- Tests block in asynchronous tasks. On two cores, Java would run all of those on one thread. -->
    <test.jvm>@src/test/jvm.options -Djava.util.concurrent.ForkJoinPool.common.parallelism=64</test.jvm>
    <!-- Keeps the libraries of the tests quiet. -->
    <maven.test.dependency.excludes>org.slf4j:slf4j-jdk14</maven.test.dependency.excludes>
    <!-- Each shard of the full tier has its own folder. -->
    <it.nodes>${output}/it/nodes</it.nodes>
  </properties>

  <build>
    <directory>${modules.output}/${project.artifactId}</directory>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${surefire.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
        </plugin>
        <plugin>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-war-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
        </plugin>
        <plugin>
          <groupId>io.smallrye</groupId>
          <artifactId>jandex-maven-plugin</artifactId>
          <version>3.6.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>3.9.1</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>flatten-maven-plugin</artifactId>
          <version>1.10.2</version>
        </plugin>
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.3</version>
        </plugin>
        <plugin>
          <groupId>org.pitest</groupId>
          <artifactId>pitest-maven</artifactId>
          <version>1.30.2</version>
        </plugin>
        <plugin>
          <groupId>org.xolstice.maven.plugins</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>0.6.1</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <inherited>false</inherited>
        <configuration>
          <filesets>
            <fileset>
              <directory>${output}</directory>
            </fileset>
          </filesets>
        </configuration>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <configuration>
          <java>
            <includes>
              <include>src/*/java/**/*.java</include>
              <include>src/example/src/*/java/**/*.java</include>
            </includes>
            <googleJavaFormat>
              <!-- Spotless cannot run 1.37. Version 2 has another style, which would rewrite a quarter of the files. -->
              <version>1.36.1</version>
            </googleJavaFormat>
            <removeUnusedImports/>
          </java>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The tests that CI runs after the default tier: mvn -Pextended verify -->
      <id>extended</id>
      <properties>
        <surefire.excludesFile>${root}/src/test/no-exclusions.txt</surefire.excludesFile>
        <surefire.includesFile>${root}/src/test/extended.txt</surefire.includesFile>
        <test.reports>${output}/extended</test.reports>
      </properties>
    </profile>
    <profile>
      <!-- Runs every test: mvn -Pfull verify -->
      <id>full</id>
      <modules>
        <module>src/jmh</module>
      </modules>
      <properties>
        <surefire.excludesFile>${root}/src/test/no-exclusions.txt</surefire.excludesFile>
        <excludedGroups/>
        <parley.sim.seeds>500</parley.sim.seeds>
        <parley.trials.percent>100</parley.trials.percent>
      </properties>
    </profile>
    <profile>
      <!-- Spotless, Error Prone and NullAway: mvn -Plint test-compile. It has its own folder, because Maven would skip classes
           that another build has compiled without the checks. -->
      <id>lint</id>
      <modules>
        <module>src/jmh</module>
      </modules>
      <properties>
        <modules.output>${output}/lint</modules.output>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>validate</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Starts a cluster on this machine: mvn -Prun package -->
      <id>run</id>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <extras.skip>true</extras.skip>
      </properties>
    </profile>
    <profile>
      <!-- Puts the libraries into the local repository, without tests or servers: mvn -Pclient install -->
      <id>client</id>
      <properties>
        <maven.test.skip>true</maven.test.skip>
      </properties>
    </profile>
    <profile>
      <!-- Builds target/parley-kafka.jar: mvn -Pkafka package -->
      <id>kafka</id>
      <modules>
        <module>src/kafka</module>
      </modules>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <extras.skip>true</extras.skip>
      </properties>
    </profile>
    <profile>
      <!-- Builds the distribution, target/parley-VERSION.tar.gz, and the Kafka program beside it: mvn -Pdist package -->
      <id>dist</id>
      <modules>
        <module>src/kafka</module>
      </modules>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <extras.skip>false</extras.skip>
      </properties>
    </profile>
    <profile>
      <!-- Runs the Kafka program's tests and no others: mvn -Pkafka,kafka-test verify -->
      <id>kafka-test</id>
      <properties>
        <maven.test.skip>false</maven.test.skip>
        <extras.skip>false</extras.skip>
        <skipTests>true</skipTests>
        <excludedGroups/>
      </properties>
    </profile>
    <profile>
      <!-- Runs the benchmarks and prints their table: mvn -Pbench package -->
      <id>bench</id>
      <modules>
        <module>src/jmh</module>
      </modules>
      <properties>
        <skipTests>true</skipTests>
      </properties>
    </profile>
    <profile>
      <!-- Skips every module but the core: mvn -Pcore test -->
      <id>core</id>
      <properties>
        <surefire.excludesFile>${root}/src/test/no-exclusions.txt</surefire.excludesFile>
        <maven.main.skip>true</maven.main.skip>
        <maven.test.skip>true</maven.test.skip>
        <protoc.skip>true</protoc.skip>
        <exec.skip>true</exec.skip>
      </properties>
    </profile>
  </profiles>
</project>
