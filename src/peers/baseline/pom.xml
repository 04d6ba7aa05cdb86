<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.carabiner.peers</groupId>
    <artifactId>peers</artifactId>
    <version>1</version>
  </parent>
  <artifactId>baseline</artifactId>
  <properties>
    <driver>BaselineDriver</driver>
  </properties>
  <dependencies>
    <!-- The script ../build makes it from the history. It has all its libraries inside. -->
    <dependency>
      <groupId>dev.carabiner</groupId>
      <artifactId>carabiner</artifactId>
      <version>baseline</version>
      <scope>system</scope>
      <systemPath>${folder}/carabiner.jar</systemPath>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <Class-Path>carabiner.jar</Class-Path>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
