<!-- What an operator unpacks: the command, its jar and a settings file. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>bin</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <files>
    <file>
      <source>src/main/sh/carabiner</source>
      <fileMode>0755</fileMode>
    </file>
    <file>
      <source>${project.build.directory}/carabiner.jar</source>
    </file>
    <file>
      <source>conf/carabiner.yaml</source>
      <outputDirectory>conf</outputDirectory>
    </file>
    <file>
      <source>LICENSE</source>
    </file>
    <file>
      <source>src/assembly/LIBRARIES.txt</source>
    </file>
  </files>
</assembly>
