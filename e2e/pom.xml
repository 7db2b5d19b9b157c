<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.kvorum</groupId>
    <artifactId>kvorum-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>kvorum-e2e</artifactId>
  <name>Kvorum end-to-end tests</name>
  <description>Tests that start servers: as processes, embedded, and in clusters; with real clients, and with every page of the documentation.
    It has no code of its own.</description>

  <properties>
    <kvorum.failures.long>false</kvorum.failures.long>
    <kvorum.packages>false</kvorum.packages>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
    <!-- Most tests here wait for servers more than they compute: two classes at a time -->
    <kvorum.e2e.forks>2</kvorum.e2e.forks>
    <!-- Its JVMs live for minutes -->
    <kvorum.test.compiler/>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-distribution</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-distribution</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- Optional for the distribution, all of whose classes the tests of signatures load -->
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-ctl</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-memory</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-consensus-raft</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-wal-chronicle</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-storage-mapdb</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-transport-grpc</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-transport-http</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-console</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The examples of the documents are compiled and run -->
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-tck</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-simulation</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- A database for clusters that keep their entries there; the server has the part itself as a plug-in -->
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-consensus-journal</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Compares what programs are compiled against with what it was in earlier releases -->
    <dependency>
      <groupId>com.github.siom79.japicmp</groupId>
      <artifactId>japicmp</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-testing</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-junit</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Separate builds use its jar: it has to be there before them -->
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-jetcd-test</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- A collector that receives what the server exports -->
    <dependency>
      <groupId>io.opentelemetry.proto</groupId>
      <artifactId>opentelemetry-proto</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- A client program as users write it. It runs on the same Netty and gRPC as the server -->
    <dependency>
      <groupId>io.etcd</groupId>
      <artifactId>jetcd-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- There is nothing to put into a jar -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
      <!-- What the parent in src/it/embedding-program manages: the build there finds libraries in the repository of this one -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>old-library</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>get</goal>
            </goals>
            <configuration>
              <artifact>com.google.protobuf:protobuf-java-util:4.35.0</artifact>
            </configuration>
          </execution>
          <execution>
            <id>old-bom</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>get</goal>
            </goals>
            <configuration>
              <artifact>com.google.protobuf:protobuf-bom:4.35.0:pom</artifact>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <forkCount>${kvorum.e2e.forks}</forkCount>
          <systemPropertyVariables>
            <kvorum.testing.ports>1${surefire.forkNumber}000-1${surefire.forkNumber}999</kvorum.testing.ports>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <!-- Any goal fetches the plug-in with its libraries, which the Maven of a test then finds -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-archetype-plugin</artifactId>
        <version>${archetype-plugin.version}</version>
        <executions>
          <execution>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>help</goal>
            </goals>
            <configuration>
              <goal>generate</goal>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Some tests run a Maven of their own -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <forkCount>${kvorum.e2e.forks}</forkCount>
          <systemPropertyVariables>
            <kvorum.testing.ports>1${surefire.forkNumber}000-1${surefire.forkNumber}999</kvorum.testing.ports>
            <archetype-plugin.version>${archetype-plugin.version}</archetype-plugin.version>
            <maven.home>${maven.home}</maven.home>
            <maven.local.repository>${settings.localRepository}</maven.local.repository>
            <kvorum.failures.long>${kvorum.failures.long}</kvorum.failures.long>
            <kvorum.packages>${kvorum.packages}</kvorum.packages>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The long form of FailuresIT: real members killed, paused, cut off, replaced, again and again -->
    <profile>
      <id>failures</id>
      <properties>
        <kvorum.failures.long>true</kvorum.failures.long>
      </properties>
    </profile>
    <!-- The suites that hold for any parts; -Dkvorum.testing.storage, .wal and .consensus choose them -->
    <profile>
      <id>parts</id>
      <properties>
        <test>NoUnitTests</test>
        <it.test>JetcdIT,GoClientIT,KubernetesIT,BackupIT,KillIT,FailuresIT,LargeRequestIT,ClusterTranscriptsIT</it.test>
      </properties>
    </profile>
    <!-- The tests of package e2e.packages, with what the same profile of module distribution makes -->
    <profile>
      <id>packages</id>
      <properties>
        <kvorum.packages>true</kvorum.packages>
      </properties>
    </profile>
  </profiles>
</project>
