<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- Applications that depend on Carabiner as its documentation says, built against the installed artifact. ConsumersIT runs
       them. Their <dependencies> stand in the documentation word for word, which DeclaredDependenciesTest checks. -->
  <groupId>app</groupId>
  <artifactId>consumers</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <modules>
    <module>client</module>
    <module>drop-in</module>
    <module>launcher</module>
    <module>service-file</module>
    <module>member</module>
    <module>vertx-4-5</module>
    <module>vertx-5-0</module>
    <module>vertx-5-1</module>
    <module>vertx-5-1-core-5-2</module>
    <module>modular</module>
    <module>own-mapper</module>
    <module>spring</module>
    <module>spring-4-0</module>
    <module>spring-3</module>
    <module>spring-3-netty</module>
    <module>actuator-3</module>
    <module>actuator-4</module>
    <module>shop</module>
    <module>with-lock</module>
    <module>with-lock-3</module>
    <module>kotlin</module>
    <module>redis-cache</module>
    <module>beside-vertx-4</module>
    <module>webflux</module>
    <module>slf4j</module>
    <module>logback</module>
    <module>log4j2</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <phase>compile</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <outputFile>${project.build.directory}/classpath</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
