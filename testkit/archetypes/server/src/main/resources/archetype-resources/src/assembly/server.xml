<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>server</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <fileSets>
    <!-- First, because the first file with a name wins -->
    <fileSet>
      <directory>conf</directory>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/launcher/kvorum-${kvorum.version}</directory>
      <outputDirectory>.</outputDirectory>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/native</directory>
      <outputDirectory>lib</outputDirectory>
    </fileSet>
  </fileSets>
  <dependencySets>
    <dependencySet>
      <outputDirectory>lib</outputDirectory>
      <excludes>
        <exclude>org.rocksdb:rocksdbjni</exclude>
      </excludes>
    </dependencySet>
  </dependencySets>
</assembly>
