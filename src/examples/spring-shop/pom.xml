<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.2.0</version>
    <relativePath/>
  </parent>
  <groupId>org.example</groupId>
  <artifactId>spring-shop</artifactId>
  <version>1.0-SNAPSHOT</version>

  <properties>
    <!-- The unpacked distribution. In a checkout, "mvn -Pclient install" provides Parley instead. -->
    <parley.home>${project.basedir}/../../..</parley.home>
    <parley.version>2.0.0-SNAPSHOT</parley.version>
    <java.version>25</java.version>
  </properties>

  <repositories>
    <repository>
      <id>parley</id>
      <url>file://${parley.home}/repository</url>
    </repository>
  </repositories>

  <dependencies>
    <dependency>
      <groupId>io.parley</groupId>
      <artifactId>parley-spring-boot-starter</artifactId>
      <version>${parley.version}</version>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-webmvc</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-security</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-thymeleaf</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-actuator</artifactId>
    </dependency>
    <dependency>
      <groupId>io.parley</groupId>
      <artifactId>parley-testing</artifactId>
      <version>${parley.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>shop</finalName>
    <plugins>
      <plugin>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
