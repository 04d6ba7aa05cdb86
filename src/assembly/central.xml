<!-- The bundle that Maven Central takes: this version's files, signatures and checksums, laid out as a repository. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>central</id>
  <formats>
    <format>zip</format>
  </formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <fileSets>
    <fileSet>
      <directory>${project.build.directory}/staging</directory>
      <outputDirectory/>
      <includes>
        <include>**/${project.version}/*</include>
      </includes>
    </fileSet>
  </fileSets>
</assembly>
