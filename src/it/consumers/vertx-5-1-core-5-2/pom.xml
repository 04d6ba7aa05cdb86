<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>app</groupId>
    <artifactId>consumers</artifactId>
    <version>1</version>
  </parent>
  <artifactId>vertx-5-1-core-5-2</artifactId>

  <!-- The cluster manager of Vert.x 5.1, with the core that Carabiner brings. -->
  <dependencies>
    <dependency>
      <groupId>dev.carabiner</groupId>
      <artifactId>carabiner</artifactId>
      <version>@project.version@</version>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-hazelcast</artifactId>
      <version>5.1.6</version>
    </dependency>
    <dependency>
      <groupId>com.hazelcast</groupId>
      <artifactId>hazelcast</artifactId>
      <version>5.7.0</version>
    </dependency>
  </dependencies>

  <build>
    <sourceDirectory>../drop-in/src/main/java</sourceDirectory>
  </build>
</project>
