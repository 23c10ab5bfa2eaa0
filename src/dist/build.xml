<?xml version="1.0" encoding="UTF-8"?>
<!-- Packs the distribution. The profile "dist" runs this file, and supplies the properties. -->
<project default="pack">
  <property name="stage" value="${build}/dist"/>
  <property name="home" value="${stage}/${name}"/>

  <target name="files">
    <delete dir="${stage}"/>
    <copy todir="${home}">
      <fileset dir="src/dist" includes="bin/*,lib/*,licenses/*"/>
      <!-- The manual keeps its paths, so that its links work. Compose keeps secrets in .env. -->
      <fileset dir="." includes="LICENSE,README.md,server-config/**,src/docs/**" excludes="**/.env"/>
      <fileset dir="." includes="src/main/resources/META-INF/openapi.yaml,src/test/resources/vectors/checkpoint.json"/>
    </copy>
    <!-- One copy task gives a file only one destination, and the manual has these files too. -->
    <copy todir="${home}">
      <fileset dir="src/docs" includes="tutorials/*/*"/>
    </copy>
    <copy todir="${home}/lib">
      <filelist dir="${build}" files="parley.war,parley-classes.jar,parley-cli.jar,parley-client.jar,parley-core.jar,parley-kafka.jar"/>
      <fileset dir="${servers}" includes="*-lib/*.jar"/>
    </copy>
  </target>

  <!-- This is a fresh server, because tests and local clusters change the one in target/server. -->
  <target name="wildfly" depends="files">
    <!-- The launcher looks for the libraries beside the server. -->
    <property name="server" value="${home}/lib/wildfly"/>
    <unzip src="${servers}/wildfly-dist-${wildfly.version}.zip" dest="${server}">
      <patternset excludes="*/.galleon/**,*/appclient/**,*/bin/client/**,*/docs/contrib/**,*/docs/examples/**,*/docs/schema/**,*/domain/**"/>
      <patternset excludes="*/bin/*.jar,*/bin/appclient*,*/bin/domain*,*/bin/installation-*,*/bin/jconsole*,*/bin/jdr*,*/bin/ws*,*/standalone/configuration/standalone-*"/>
      <cutdirsmapper dirs="1"/>
    </unzip>
    <!-- The installer begins with standalone.xml, so that file must not name a module that is deleted. -->
    <loadfile property="removals" srcfile="server-config/wildfly/dedicated/05-extensions.cli"/>
    <echo file="${stage}/extensions.cli" message="embed-server${line.separator}${removals}"/>
    <java jar="${server}/jboss-modules.jar" fork="true" failonerror="true">
      <env key="JBOSS_HOME" file="${server}"/>
      <arg line="-mp '${server}/modules' org.jboss.as.cli '--file=${stage}/extensions.cli'"/>
    </java>
    <delete dir="${server}/standalone/configuration/standalone_xml_history"/>
    <java classname="io.parley.run.dist.Preconfigure" classpath="${home}/lib/parley-classes.jar" fork="true" failonerror="true">
      <arg file="${server}"/>
      <arg file="${home}/server-config/wildfly"/>
      <arg file="src/dist/modules.txt"/>
    </java>
    <delete includeemptydirs="true">
      <fileset dir="${server}/standalone" includes="data/**,log/**,tmp/**,configuration/standalone_xml_history/**"/>
    </delete>
    <copy todir="${home}/wildfly" includeemptydirs="false"><fileset dir="${server}"/></copy>
    <delete dir="${server}"/>
  </target>

  <target name="licenses" depends="wildfly">
    <move file="${home}/wildfly/docs/licenses" tofile="${home}/licenses/wildfly"/>
    <copy todir="${home}/licenses/war" includeemptydirs="false">
      <fileset dir="${build}/licenses" excludes="markers/**"/>
      <fileset dir="${build}/sbom"/>
    </copy>
    <unzip src="${home}/lib/parley-cli.jar" dest="${home}/licenses/command">
      <patternset includes="META-INF/**/*LICENSE*,META-INF/**/*NOTICE*,META-INF/THIRD-PARTY.txt"/>
      <cutdirsmapper dirs="1"/>
    </unzip>
    <unzip src="${home}/lib/parley-kafka.jar" dest="${home}/licenses/kafka">
      <patternset includes="META-INF/**/*LICENSE*,META-INF/**/*NOTICE*,META-INF/THIRD-PARTY.txt"/>
      <cutdirsmapper dirs="1"/>
    </unzip>
    <unzip dest="${home}/licenses/postgresql-driver">
      <fileset dir="${home}/lib/postgresql-lib"/>
      <patternset includes="META-INF/**/LICENSE"/>
      <cutdirsmapper dirs="1"/>
    </unzip>
  </target>

  <macrodef name="publish">
    <attribute name="jar"/>
    <attribute name="folder" default="${home}/repository/io/parley/parley-@{jar}/${version}"/>
    <sequential>
      <copy file="src/@{jar}/pom.xml" tofile="@{folder}/parley-@{jar}-${version}.pom"/>
      <copy todir="@{folder}">
        <filelist dir="${build}" files="parley-@{jar}.jar,parley-@{jar}-sources.jar,parley-@{jar}-javadoc.jar"/>
        <globmapper from="parley-@{jar}*" to="parley-@{jar}-${version}*"/>
      </copy>
    </sequential>
  </macrodef>

  <!-- A Maven repository, and the starter that builds from it. -->
  <target name="repository" depends="files">
    <javadoc destdir="${stage}/javadoc" failonerror="true" windowtitle="Parley's test cluster" classpathref="maven.compile.classpath">
      <fileset dir="src/main/java" includes="io/parley/client/testing/*.java"/>
      <arg line="-J-XX:TieredStopAtLevel=1 -quiet -Xdoclint:none -notimestamp --release 25"/>
    </javadoc>
    <jar destfile="${build}/parley-testing-javadoc.jar" basedir="${stage}/javadoc"/>
    <publish jar="client"/>
    <publish jar="core"/>
    <publish jar="testing"/>
    <checksum algorithm="SHA-1" fileext=".sha1">
      <fileset dir="${home}/repository"/>
    </checksum>
    <copy todir="${home}/starter">
      <fileset dir="src/example" includes="README.md,pom.xml,src/**"/>
    </copy>
    <replace file="${home}/starter/README.md" token="../docs/" value="../src/docs/"/>
    <replace dir="${home}/src/docs" includes="**/*.md" encoding="UTF-8" token="../example" value="../../starter"/>
    <replace file="${home}/README.md" encoding="UTF-8" token="(src/example" value="(starter"/>
  </target>

  <target name="checksums" depends="licenses,repository">
    <java classname="io.parley.run.dist.Sbom" classpath="${home}/lib/parley-classes.jar" fork="true" failonerror="true">
      <arg line="'${home}' ${version}"/>
    </java>
    <!-- {3} is the file's path from the project's folder. -->
    <checksum algorithm="SHA-256" todir="${stage}/sums" pattern="{0}  {3}">
      <fileset dir="${home}"/>
    </checksum>
    <concat destfile="${home}/SHA256SUMS">
      <sort>
        <fileset dir="${stage}/sums"/>
      </sort>
      <filterchain>
        <replaceregex pattern="  .*?/dist/\Q${name}\E/" replace="  "/>
      </filterchain>
    </concat>
  </target>

  <target name="pack" depends="checksums">
    <property name="programs" value="bin/*,server-config/*/*.sh,wildfly/bin/*.sh"/>
    <tar destfile="${build}/${name}.tar.gz" compression="gzip" longfile="posix">
      <tarfileset dir="${stage}" includes="${name}"/>
      <tarfileset dir="${home}" prefix="${name}" excludes="${programs}"/>
      <tarfileset dir="${home}" prefix="${name}" includes="${programs}" filemode="755"/>
    </tar>
    <checksum file="${build}/${name}.tar.gz" algorithm="SHA-256" fileext=".sha256" pattern="{0}  {1}" forceoverwrite="true"/>
  </target>
</project>
