<?xml version="1.0" encoding="UTF-8"?>
<!-- Packs parley-kafka.jar for the profiles "kafka" and "dist": the command's jar, the program, and Kafka Streams. -->
<project name="kafka" default="local" basedir="../..">
  <!-- For the script "local". Only the profile "kafka" has a broker on this path. -->
  <target name="local" depends="jar">
    <echo file="${build}/kafka/classpath" message="${toString:maven.test.classpath}" encoding="UTF-8"/>
  </target>

  <target name="jar">
    <concat destfile="${build}/kafka/THIRD-PARTY.txt">
      <filelist dir="src" files="cli/THIRD-PARTY.txt,kafka/THIRD-PARTY.txt"/>
      <filterchain>
        <expandproperties/>
        <!-- Kafka chooses most versions, so they are read from the paths of the jars. -->
        <replaceregex pattern="@.*[/\\]([^/\\]+)[/\\][^/\\]+\.jar$" replace="@\1"/>
      </filterchain>
    </concat>
    <jar destfile="${build}/parley-kafka.jar" duplicate="preserve">
      <metainf file="${build}/kafka/THIRD-PARTY.txt"/>
      <fileset dir="${build}/kafka/classes"/>
      <fileset dir="src/kafka/resources"/>
      <!-- A node's own code validates CloudEvents. -->
      <fileset dir="${build}/classes" includes="io/parley/api/cloudevents/*,io/parley/api/http/*,io/parley/api/problem/*,io/parley/api/text/*"/>
      <zipfileset src="${build}/parley-cli.jar" excludes="META-INF/THIRD-PARTY.txt"/>
      <zipfileset src="${org.apache.kafka:kafka-streams:jar}" includes="org/**,kafka/**"/>
      <zipfileset src="${org.apache.kafka:kafka-clients:jar}" includes="org/**,kafka/**,META-INF/maven/**,META-INF/services/*"/>
      <zipfileset src="${org.apache.kafka:kafka-clients:jar}" includes="NOTICE,META-INF/NOTICE.txt" prefix="META-INF/kafka"/>
      <!-- The libraries for other processors than x86-64 and ARM64 would double the size. -->
      <zipfileset src="${org.rocksdb:rocksdbjni:jar}" includes="org/**,*linux64*,*aarch64*,*osx*,*win64*"/>
      <zipfileset src="${com.github.luben:zstd-jni:jar}" includes="com/**,*/amd64/*,*/x86_64/*,*/aarch64/*"/>
      <zipfileset src="${at.yawk.lz4:lz4-java:jar}" includes="net/**,META-INF/maven/**"/>
      <zipfileset src="${org.xerial.snappy:snappy-java:jar}" includes="org/**"/>
      <zipfileset src="${com.fasterxml.jackson.core:jackson-annotations:jar}" includes="com/**,META-INF/maven/**"/>
      <zipfileset src="${com.fasterxml.jackson.core:jackson-databind:jar}" includes="com/**,META-INF/maven/**"/>
      <zipfileset src="${com.fasterxml.jackson.core:jackson-core:jar}" includes="com/**,META-INF/maven/**"/>
      <zipfileset src="${com.fasterxml.jackson.core:jackson-core:jar}" includes="META-INF/*LICENSE,META-INF/NOTICE" prefix="META-INF/jackson"/>
      <manifest>
        <attribute name="Main-Class" value="io.parley.kafka.Main"/>
        <attribute name="Implementation-Version" value="${version}"/>
        <attribute name="Enable-Native-Access" value="ALL-UNNAMED"/>
      </manifest>
    </jar>
  </target>
</project>
