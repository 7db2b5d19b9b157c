<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>${groupId}</groupId>
  <artifactId>${artifactId}</artifactId>
  <version>${version}</version>

  <properties>
    <kvorum.version>@project.version@</kvorum.version>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- linux64 (x86-64) or linux-aarch64, both also with -musl; osx-arm64, osx-x86_64; or * for all, which adds 85 MB -->
    <rocksdb.platform>linux64</rocksdb.platform>
  </properties>

  <!-- The server and its plug-ins. conf/defaults.yml selects among them -->
  <dependencies>
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-distribution</artifactId>
    </dependency>
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-consensus-raft</artifactId>
    </dependency>
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-transport-grpc</artifactId>
    </dependency>
    <!-- /health, /metrics, the JSON gateway and the v2 API -->
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-transport-http</artifactId>
    </dependency>
    <!-- The write-ahead log "file". Remove the exclusion to get "chronicle" too -->
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-wal-chronicle</artifactId>
      <exclusions>
        <exclusion>
          <groupId>net.openhft</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-storage-rocksdb</artifactId>
    </dependency>
    <!-- The JIT warm-up uses these in place of plug-ins that it cannot start a second time -->
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-memory</artifactId>
    </dependency>
    <!-- Add more plug-ins here -->

    <!-- bin/kvorumctl and bin/kvorumutl. To leave one out, also remove it from <includes> below -->
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-ctl</artifactId>
    </dependency>
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-utl</artifactId>
    </dependency>
  </dependencies>

  <!-- The versions of Kvorum's modules, and of the libraries that they were tested with -->
  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.kvorum</groupId>
        <artifactId>kvorum-parent</artifactId>
        <version>${kvorum.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <!-- For src/main/java. The defaults of Maven 3.8 are too old -->
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.6.1</version>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
      </plugin>
      <!-- Takes the launchers and the JVM options from Kvorum's own distribution -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>io.kvorum</groupId>
                  <artifactId>kvorum-distribution</artifactId>
                  <version>${kvorum.version}</version>
                  <type>tar.gz</type>
                </artifactItem>
              </artifactItems>
              <includes>*/bin/kvorum,*/bin/kvorumctl,*/bin/kvorumutl,*/conf/*,*/LICENSE,*/NOTICE</includes>
              <outputDirectory>${project.build.directory}/launcher</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- RocksDB's jar has native libraries for 15 platforms. This copies it with only one -->
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target xmlns:if="ant:if">
                <delete dir="${project.build.directory}/native"/>
                <zip destfile="${project.build.directory}/native/rocksdbjni.jar" if:set="org.rocksdb:rocksdbjni:jar">
                  <zipfileset src="#[[${org.rocksdb:rocksdbjni:jar}]]#" includes="org/** META-INF/** librocksdbjni-${rocksdb.platform}.*"/>
                </zip>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/assembly/server.xml</descriptor>
              </descriptors>
              <appendAssemblyId>false</appendAssemblyId>
              <tarLongFileMode>posix</tarLongFileMode>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
