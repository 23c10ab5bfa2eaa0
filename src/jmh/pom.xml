<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.parley</groupId>
    <artifactId>parley-parent</artifactId>
    <version>2.0.0-SNAPSHOT</version>
    <relativePath>../parent/pom.xml</relativePath>
  </parent>

  <artifactId>parley-bench</artifactId>
  <description>The benchmarks, which run Parley beside its rivals</description>

  <properties>
    <needs.billing>true</needs.billing>
    <maven.install.skip>true</maven.install.skip>
    <skipTests>true</skipTests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.parley</groupId>
      <artifactId>parley-it</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.parley</groupId>
      <artifactId>parley-spring-boot-starter</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- The baselines of counters, registers and sessions. -->
    <dependency>
      <groupId>io.lettuce</groupId>
      <artifactId>lettuce-core</artifactId>
      <version>${lettuce.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.session</groupId>
      <artifactId>spring-session-data-redis</artifactId>
      <version>${spring-session.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- The baseline of the benchmark of sets. -->
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-distributed-data_2.13</artifactId>
      <version>${pekko.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>default-jar</id>
            <configuration>
              <skipIfEmpty>true</skipIfEmpty>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>bench</id>
      <properties>
        <!-- Which benchmarks to run, separated by commas; all of them when it is empty. -->
        <parley.bench/>
        <!-- For retention and archive: entries kept, and appends at the first and the second reading. -->
        <parley.bench.sizes>100000,400000,2000000</parley.bench.sizes>
        <!-- For metering, questions and upgrade: the number of events. -->
        <parley.bench.events>1000000</parley.bench.events>
        <parley.bench.databases>H2,PostgreSQL</parley.bench.databases>
        <!-- For metering and upgrade; see src/docs/internals/benchmarks.md. -->
        <parley.bench.nodes>1</parley.bench.nodes>
        <parley.bench.other/>
        <parley.bench.close>false</parley.bench.close>
        <parley.bench.kill>false</parley.bench.kill>
        <parley.bench.backup>false</parley.bench.backup>
        <parley.bench.month>false</parley.bench.month>
        <parley.bench.steps/>
        <parley.bench.table>true</parley.bench.table>
        <parley.bench.folder/>
        <parley.bench.limit>PT1H</parley.bench.limit>
        <!-- For state and calls: how long each cluster is warmed, the names of the large case, and the program of Redis. -->
        <parley.bench.warm>PT4M</parley.bench.warm>
        <parley.bench.names>1000000</parley.bench.names>
        <parley.bench.redis>redis-server</parley.bench.redis>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>benchmarks</id>
                <phase>package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${java.home}/bin/java</executable>
                  <workingDirectory>${root}</workingDirectory>
                  <classpathScope>test</classpathScope>
                  <arguments>
                    <argument>-Xmx2g</argument>
                    <argument>-Dparley.bench.sizes=${parley.bench.sizes}</argument>
                    <argument>-Dparley.bench.events=${parley.bench.events}</argument>
                    <argument>-Dparley.bench.databases=${parley.bench.databases}</argument>
                    <argument>-Dparley.bench.nodes=${parley.bench.nodes}</argument>
                    <argument>-Dparley.bench.other=${parley.bench.other}</argument>
                    <argument>-Dparley.bench.close=${parley.bench.close}</argument>
                    <argument>-Dparley.bench.kill=${parley.bench.kill}</argument>
                    <argument>-Dparley.bench.backup=${parley.bench.backup}</argument>
                    <argument>-Dparley.bench.month=${parley.bench.month}</argument>
                    <argument>-Dparley.bench.steps=${parley.bench.steps}</argument>
                    <argument>-Dparley.bench.table=${parley.bench.table}</argument>
                    <argument>-Dparley.bench.folder=${parley.bench.folder}</argument>
                    <argument>-Dparley.bench.limit=${parley.bench.limit}</argument>
                    <argument>-Dparley.bench.warm=${parley.bench.warm}</argument>
                    <argument>-Dparley.bench.names=${parley.bench.names}</argument>
                    <argument>-Dparley.bench.redis=${parley.bench.redis}</argument>
                    <argument>-Dit.maven.home=${maven.home}</argument>
                    <argument>-Dparley.bench.wildfly=${wildfly.home}</argument>
                    <argument>-classpath</argument>
                    <classpath/>
                    <argument>io.parley.bench.Benchmarks</argument>
                    <argument>${output}/bench</argument>
                    <argument>${parley.bench}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
