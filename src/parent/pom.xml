<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.parley</groupId>
    <artifactId>parley-root</artifactId>
    <version>2.0.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>parley-parent</artifactId>
  <packaging>pom</packaging>
  <description>How every module is compiled, checked and tested</description>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- Only tests and Kafka Streams use Jackson. The schema validator and CloudEvents would otherwise mix two versions of it. -->
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- The older one that hibernate-core brings breaks the Arquillian container before it starts. -->
      <dependency>
        <groupId>org.jboss.logging</groupId>
        <artifactId>jboss-logging</artifactId>
        <version>3.6.3.Final</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <version>${jspecify.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <version>${jqwik.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer-junit</artifactId>
      <version>${jazzer.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>${project.artifactId}</finalName>
    <extensions>
      <extension>
        <groupId>kr.motd.maven</groupId>
        <artifactId>os-maven-plugin</artifactId>
        <version>1.7.1</version>
      </extension>
    </extensions>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <showDeprecation>true</showDeprecation>
            <useModulePath>false</useModulePath>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <configuration>
            <outputDirectory>${jars.output}</outputDirectory>
            <archive>
              <addMavenDescriptor>false</addMavenDescriptor>
              <manifest>
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
            </archive>
          </configuration>
          <executions>
            <!-- Other modules depend on this jar even where no test is compiled. -->
            <execution>
              <id>tests</id>
              <configuration>
                <skip>false</skip>
                <outputDirectory>${project.build.directory}</outputDirectory>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-source-plugin</artifactId>
          <configuration>
            <excludeResources>true</excludeResources>
            <forceCreation>true</forceCreation>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>jar-no-fork</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-javadoc-plugin</artifactId>
          <configuration>
            <skip>${extras.skip}</skip>
            <jarOutputDirectory>${jars.output}</jarOutputDirectory>
            <excludePackageNames>*.internal:*.internal.*</excludePackageNames>
            <legacyMode>true</legacyMode>
            <use>false</use>
            <doclint>none</doclint>
            <quiet>true</quiet>
            <notimestamp>true</notimestamp>
            <detectOfflineLinks>false</detectOfflineLinks>
            <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
          </configuration>
          <executions>
            <execution>
              <id>javadoc</id>
              <goals>
                <goal>jar</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-shade-plugin</artifactId>
          <configuration>
            <createDependencyReducedPom>false</createDependencyReducedPom>
          </configuration>
        </plugin>
        <!-- Gives a library a POM without a parent, which is all that its users need. -->
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>flatten-maven-plugin</artifactId>
          <configuration>
            <outputDirectory>${project.build.directory}</outputDirectory>
            <flattenedPomFilename>pom.xml</flattenedPomFilename>
          </configuration>
          <executions>
            <execution>
              <phase>process-resources</phase>
              <goals>
                <goal>flatten</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.xolstice.maven.plugins</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <configuration>
            <protocArtifact>com.google.protobuf:protoc:${protobuf.version}:exe:${os.detected.classifier}</protocArtifact>
            <!-- Otherwise every build would compile the module again. -->
            <checkStaleness>true</checkStaleness>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>compile</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <configuration>
            <workingDirectory>${root}</workingDirectory>
            <argLine>${test.jvm}</argLine>
            <useModulePath>false</useModulePath>
            <reportsDirectory>${test.reports}/failsafe-reports</reportsDirectory>
            <additionalClasspathElements>${root}/src/test/resources</additionalClasspathElements>
            <systemPropertyVariables>
              <!-- A string, because a plain Boolean is refused. -->
              <it.maven>offline=${settings.offline}</it.maven>
              <it.maven.home>${maven.home}</it.maven.home>
              <it.maven.repository>${settings.localRepository}</it.maven.repository>
              <it.wildfly.home>${wildfly.home}</it.wildfly.home>
              <it.payara.home>${payara.home}</it.payara.home>
              <it.wildfly.zip>${settings.localRepository}/org/wildfly/wildfly-dist/${wildfly.version}/wildfly-dist-${wildfly.version}.zip</it.wildfly.zip>
              <it.payara.zip>${settings.localRepository}/fish/payara/distributions/payara/${payara.version}/payara-${payara.version}.zip</it.payara.zip>
              <it.preview.home>${servers}/wildfly-preview-${wildfly.version}</it.preview.home>
              <it.keycloak.home>${servers}/keycloak-${keycloak.version}</it.keycloak.home>
              <!-- The database for sinks, which the tests' JVM serves, would listen on every address. -->
              <h2.bindAddress>127.0.0.1</h2.bindAddress>
              <it.version>${project.version}</it.version>
              <it.war>${output}/parley.war</it.war>
              <it.nodes>${it.nodes}</it.nodes>
            </systemPropertyVariables>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>tools</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[${maven.compiler.release},)</version>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
          <execution>
            <id>no-billing</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <skip>${needs.billing}</skip>
              <rules>
                <bannedDependencies>
                  <excludes>
                    <exclude>io.parley:parley-billing</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <!-- Hides the shell's PARLEY_ variables from the tests, and so from all that they start. Surefire and Failsafe take
               only whole names. -->
          <execution>
            <id>hide-variables</id>
            <phase>${hide.variables.phase}</phase>
            <goals>
              <goal>bsh-property</goal>
            </goals>
            <configuration>
              <source>
                names = new StringJoiner(",");
                for (name : new ArrayList(new HashMap(System.getenv()).keySet())) {
                  if (name.matches("(?i)parley[_.].*")) names.add(name);
                }
                project.getProperties().setProperty("surefire.excludedEnvironmentVariables", names.toString());
                project.getProperties().setProperty("failsafe.excludedEnvironmentVariables", names.toString());
              </source>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- A pattern in -Dtest matches in only some modules. -->
          <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
          <workingDirectory>${root}</workingDirectory>
          <useModulePath>false</useModulePath>
          <reportsDirectory>${test.reports}/surefire-reports</reportsDirectory>
          <!-- The data that the tests of several modules read. -->
          <additionalClasspathElements>${root}/src/test/resources</additionalClasspathElements>
          <!-- Nested classes run with their outer class. A file of exclusions would replace this default. -->
          <excludes>
            <exclude>**/*$*</exclude>
          </excludes>
          <forkCount>${test.forks}</forkCount>
          <!-- In this order the long tests begin early, and short ones fill the end. -->
          <runOrder>reversealphabetical</runOrder>
          <argLine>${test.jvm}</argLine>
          <systemPropertyVariables>
            <jqwik.database>${project.build.directory}/.jqwik-database-${surefire.forkNumber}</jqwik.database>
            <!-- parley.sim.seed, which replays one run, needs no line: what -D sets reaches the tests by itself. -->
            <parley.sim.seeds>${parley.sim.seeds}</parley.sim.seeds>
            <parley.trials.percent>${parley.trials.percent}</parley.trials.percent>
            <jazzer.hooks>${jazzer.hooks}</jazzer.hooks>
            <it.maven.home>${maven.home}</it.maven.home>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>lint</id>
      <properties>
        <!-- The checks of the compiler. ArrayRecordComponent: payloads are byte[] on purpose; such records define their own equality.
             InlineFormatString: a long template, such as a query or a script, reads better under a name.
             Packages that are @NullMarked are checked for null, but not their tests. What a server or the
             JPA provider sets is taken to be there, and so are the messages of exceptions. -->
        <errorprone.options>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/.* -Xep:ArrayRecordComponent:OFF -Xep:InlineFormatString:OFF</errorprone.options>
        <nullness.fields>-XepOpt:NullAway:ExcludedFieldAnnotations=jakarta.annotation.Resource,jakarta.ejb.EJB,jakarta.inject.Inject,jakarta.persistence.PersistenceUnit,jakarta.ws.rs.core.Context</nullness.fields>
        <nullness.classes>-XepOpt:NullAway:ExcludedClassAnnotations=jakarta.persistence.Embeddable,jakarta.persistence.Entity</nullness.classes>
        <nullness.others>-XepOpt:NullAway:CustomInitializerAnnotations=jakarta.annotation.PostConstruct -XepOpt:NullAway:IgnoreLibraryModelsFor=java.lang.Throwable.getMessage</nullness.others>
        <compiler.checks>${errorprone.options} -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true ${nullness.fields} ${nullness.classes} ${nullness.others}</compiler.checks>
        <compiler.checks.of.tests>${errorprone.options} -Xep:NullAway:OFF</compiler.checks.of.tests>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs>
                <!-- Warnings fail only this build, because each new JDK adds some. Left out: annotations no processor claims, missing
                     annotations of third-party class files, serialVersionUID (nothing here is ever serialized by Java), and fall-through,
                     which the generated code has. Error Prone checks that for all other code. The two checks of a module's API are
                     left out too, because the core's public types have members for the node that name internal types. -->
                <arg>-Xlint:all,-processing,-classfile,-serial,-fallthrough,-exports,-missing-explicit-ctor</arg>
                <arg>-Werror</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>${compiler.checks}</arg>
                  </compilerArgs>
                </configuration>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>${compiler.checks.of.tests}</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Runs the named integration tests and no unit tests: mvn verify -Dit.test=KillIT -->
      <id>named-integration-tests</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <skipTests>true</skipTests>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Runs the unit and integration tests of the build that is already there: mvn -Pbuilt test
           It changes none of that build's files, so several runs can share it. -->
      <id>built</id>
      <properties>
        <maven.main.skip>true</maven.main.skip>
        <protoc.skip>true</protoc.skip>
        <exec.skip>true</exec.skip>
        <flatten.skip>true</flatten.skip>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-failsafe-plugin</artifactId>
              <executions>
                <execution>
                  <id>tests</id>
                  <phase>test</phase>
                </execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
        <plugins>
          <plugin>
            <artifactId>maven-resources-plugin</artifactId>
            <configuration>
              <skip>true</skip>
            </configuration>
          </plugin>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <skip>true</skip>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Searches for five minutes for input that breaks one fuzz test, and saves its findings beside the other inputs of that
           test: mvn -Pfuzz test -Dtest=JsonFieldsFuzzTest -->
      <id>fuzz</id>
      <properties>
        <jazzer.hooks>true</jazzer.hooks>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <environmentVariables>
                <JAZZER_FUZZ>1</JAZZER_FUZZ>
              </environmentVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The simulators with new seeds, and then five minutes of searching for each fuzz test: mvn -Psoak test -->
      <id>soak</id>
      <properties>
        <surefire.excludesFile>${root}/src/test/no-exclusions.txt</surefire.excludesFile>
        <excludedGroups/>
        <!-- How long each simulation draws new seeds. -->
        <parley.sim.budget>PT2M</parley.sim.budget>
        <parley.trials.percent>100</parley.trials.percent>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <systemPropertyVariables>
                <parley.sim.budget>${parley.sim.budget}</parley.sim.budget>
              </systemPropertyVariables>
            </configuration>
            <executions>
              <execution>
                <id>fuzz</id>
                <phase>test</phase>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <test>*FuzzTest</test>
                  <!-- A JVM searches for one fuzz test, the first of its classes. -->
                  <reuseForks>false</reuseForks>
                  <environmentVariables>
                    <JAZZER_FUZZ>1</JAZZER_FUZZ>
                  </environmentVariables>
                  <systemPropertyVariables>
                    <jazzer.hooks>true</jazzer.hooks>
                  </systemPropertyVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
