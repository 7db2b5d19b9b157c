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
      <!-- All plug-ins share one class path, where a class would hide another one with the same name -->
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.7.0</version>
        <dependencies>
          <dependency>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>extra-enforcer-rules</artifactId>
            <version>@extra-enforcer-rules.version@</version>
          </dependency>
        </dependencies>
        <executions>
          <execution>
            <phase>process-classes</phase>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <banDuplicateClasses>
                  <message>Two jars have a class with the same name. Move one plug-in to another package, or exclude one of the jars.</message>
                  <scopes>
                    <scope>compile</scope>
                    <scope>runtime</scope>
                  </scopes>
                  <findAllDuplicates>true</findAllDuplicates>
                  <ignoreWhenIdentical>true</ignoreWhenIdentical>
                  <ignoreClasses>
                    <ignoreClass>module-info</ignoreClass>
                    <ignoreClass>META-INF.*</ignoreClass>
                    <!-- Apache Ratis bundles these annotations -->
                    <ignoreClass>org.jspecify.annotations.*</ignoreClass>
                  </ignoreClasses>
                </banDuplicateClasses>
              </rules>
            </configuration>
          </execution>
        </executions>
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
              <includes>*/bin/kvorum,*/bin/kvorumctl,*/bin/kvorumutl,*/conf/*,*/licenses/*,*/LICENSE,*/NOTICE</includes>
              <outputDirectory>${project.build.directory}/launcher</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Lists the libraries of this server with their licences, in licenses/THIRD-PARTY.txt -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
        <version>@license-plugin.version@</version>
        <executions>
          <execution>
            <phase>prepare-package</phase>
            <goals>
              <goal>add-third-party</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/licenses</outputDirectory>
              <excludedScopes>test</excludedScopes>
              <force>true</force>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <!-- Fails if two jars would get the same name in lib/, or if the server cannot load its plug-ins together -->
          <execution>
            <id>check-plugins</id>
            <phase>process-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <pathconvert property="jars" refid="maven.runtime.classpath" pathsep=" ">
                  <flattenmapper/>
                </pathconvert>
                <loadresource property="twice">
                  <propertyresource name="jars"/>
                  <filterchain>
                    <containsregex pattern="^(?:.* )?(\S+) (?:.* )?\1(?: .*)?$" replace="\1"/>
                  </filterchain>
                </loadresource>
                <fail if="twice" message="Two dependencies are named #[[${twice}]]#. Give one of them another artifact ID."/>
                <!-- The launchers tell this build's jars from others by this list -->
                <pathconvert property="listed" refid="maven.runtime.classpath" pathsep=":" dirsep="/">
                  <chainedmapper>
                    <flattenmapper/>
                    <globmapper from="*.jar" to="lib/*.jar"/>
                  </chainedmapper>
                </pathconvert>
                <echo file="${project.build.directory}/jars.txt" message="lib/${project.artifactId}-${project.version}.jar:#[[${listed}]]#"/>
                <java classname="io.kvorum.server.Main" classpathref="maven.runtime.classpath" fork="true" failonerror="true"
                      outputproperty="help" logError="true">
                  <arg value="--help"/>
                </java>
              </target>
            </configuration>
          </execution>
          <!-- RocksDB's jar has native libraries for 15 platforms. This copies it with only one -->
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

  <profiles>
    <!-- A container image with the layout of Kvorum's own, which the Helm chart expects. It needs no container engine -->
    <profile>
      <id>image</id>
      <properties>
        <!-- It needs Java and a shell -->
        <image.base>eclipse-temurin:25-jre</image.base>
        <!-- amd64 or arm64, to match rocksdb.platform -->
        <image.architecture>amd64</image.architecture>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>image</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <delete dir="${project.build.directory}/image"/>
                    <mkdir dir="${project.build.directory}/image/root/var/lib/kvorum"/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-assembly-plugin</artifactId>
            <executions>
              <execution>
                <id>image</id>
                <phase>package</phase>
                <goals>
                  <goal>single</goal>
                </goals>
                <configuration>
                  <descriptors>
                    <descriptor>src/assembly/server.xml</descriptor>
                  </descriptors>
                  <formats>
                    <format>dir</format>
                  </formats>
                  <outputDirectory>${project.build.directory}/image</outputDirectory>
                  <finalName>kvorum</finalName>
                  <appendAssemblyId>false</appendAssemblyId>
                  <attach>false</attach>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <!-- The build writes a file. "mvn -Pimage package jib:build -Djib.to.image=NAME" also pushes the image -->
          <plugin>
            <groupId>com.google.cloud.tools</groupId>
            <artifactId>jib-maven-plugin</artifactId>
            <version>@jib.version@</version>
            <dependencies>
              <dependency>
                <groupId>com.google.cloud.tools</groupId>
                <artifactId>jib-layer-filter-extension-maven</artifactId>
                <version>@jib-layer-filter.version@</version>
              </dependency>
            </dependencies>
            <configuration>
              <from>
                <image>${image.base}</image>
                <platforms>
                  <platform>
                    <architecture>${image.architecture}</architecture>
                    <os>linux</os>
                  </platform>
                </platforms>
              </from>
              <to>
                <image>${project.artifactId}:${project.version}</image>
              </to>
              <extraDirectories>
                <paths>
                  <path>
                    <from>${project.build.directory}/image/kvorum/kvorum</from>
                    <into>/opt/kvorum</into>
                  </path>
                  <path>
                    <from>${project.build.directory}/image/root</from>
                  </path>
                </paths>
                <permissions>
                  <permission>
                    <file>/opt/kvorum/bin/*</file>
                    <mode>755</mode>
                  </permission>
                  <!-- A new volume gets the mode of this directory, and Jib can only make root its owner -->
                  <permission>
                    <file>/var/lib/kvorum</file>
                    <mode>777</mode>
                  </permission>
                </permissions>
              </extraDirectories>
              <container>
                <entrypoint>
                  <arg>/opt/kvorum/bin/kvorum</arg>
                </entrypoint>
                <args>
                  <arg>--data-dir=/var/lib/kvorum/data</arg>
                  <arg>--listen-client-urls=http://0.0.0.0:2379</arg>
                  <arg>--advertise-client-urls=http://localhost:2379</arg>
                </args>
                <user>10001:10001</user>
                <workingDirectory>/var/lib/kvorum</workingDirectory>
                <volumes>
                  <volume>/var/lib/kvorum</volume>
                </volumes>
                <ports>
                  <port>2379</port>
                  <port>2380</port>
                </ports>
              </container>
              <outputPaths>
                <tar>${project.build.directory}/${project.build.finalName}-image.tar</tar>
              </outputPaths>
              <!-- Leaves out Jib's own copy of the jars -->
              <pluginExtensions>
                <pluginExtension>
                  <implementation>com.google.cloud.tools.jib.maven.extension.layerfilter.JibLayerFilterExtension</implementation>
                  <configuration implementation="com.google.cloud.tools.jib.maven.extension.layerfilter.Configuration">
                    <filters>
                      <filter>
                        <glob>/app/**</glob>
                      </filter>
                    </filters>
                  </configuration>
                </pluginExtension>
              </pluginExtensions>
            </configuration>
            <executions>
              <execution>
                <phase>package</phase>
                <goals>
                  <goal>buildTar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
