<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>app</groupId>
    <artifactId>spring-3</artifactId>
    <version>1</version>
    <relativePath>../spring-3</relativePath>
  </parent>
  <artifactId>spring-3-netty</artifactId>
  <packaging>pom</packaging>

  <properties>
    <netty.version>4.2.22.Final</netty.version>
  </properties>
</project>
