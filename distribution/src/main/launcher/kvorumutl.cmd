@echo off
rem Works on snapshot files and on the data directories of stopped members; see "kvorumutl help".
setlocal DisableDelayedExpansion
for %%d in ("%~dp0..") do set "_kv_home=%%~fd"
set "_kv_java=java"
if not defined JAVA_HOME goto run
set "_kv_java=%JAVA_HOME:"=%\bin\java.exe"
if exist "%_kv_java%" goto run
echo kvorumutl: JAVA_HOME has no bin\java.exe; using the java on the PATH 1>&2
set "_kv_java=java"
:run

rem The first jar in this list names the build's other jars in its manifest, so jars left over from another release cannot hide them.
set "_kv_first="
if exist "%_kv_home%\lib\jars.txt" for /f "usebackq delims=:" %%j in ("%_kv_home%\lib\jars.txt") do set "_kv_first=%_kv_home%\%%j;"

rem The user's options lose their quotes here, so that they can be quoted as a whole.
set "_kv_given=-"
if defined JAVA_TOOL_OPTIONS set "_kv_given=%_kv_given% %JAVA_TOOL_OPTIONS:"=%"
if defined JDK_JAVA_OPTIONS set "_kv_given=%_kv_given% %JDK_JAVA_OPTIONS:"=%"
if defined _JAVA_OPTIONS set "_kv_given=%_kv_given% %_JAVA_OPTIONS:"=%"
if defined KVORUMUTL_JAVA_OPTS set "_kv_given=%_kv_given% %KVORUMUTL_JAVA_OPTS:"=%"

rem The JVM does not start if two collectors are selected.
set "_kv_collector=-XX:+UseSerialGC"
if not "%_kv_given:+UseG1GC=%"=="%_kv_given%" set "_kv_collector="
if not "%_kv_given:+UseParallelGC=%"=="%_kv_given%" set "_kv_collector="
if not "%_kv_given:+UseZGC=%"=="%_kv_given%" set "_kv_collector="
if not "%_kv_given:+UseShenandoahGC=%"=="%_kv_given%" set "_kv_collector="

rem The inlining limits are those of conf\jvm.options, which explains them.
rem Java converts its arguments to the system's code page. With this copy, the program notices if characters were lost.
set _kv_arguments=%*
"%_kv_java%" %_kv_collector% -XX:-UsePerfData -XX:FreqInlineSize=150 -XX:InlineSmallCode=1000 -Djdk.console=java.base ^
  --add-opens=java.base/java.lang.reflect=ALL-UNNAMED --add-opens=java.base/sun.nio.ch=ALL-UNNAMED ^
  --add-exports=java.base/jdk.internal.ref=ALL-UNNAMED --enable-native-access=ALL-UNNAMED ^
  -Dsun.misc.unsafe.memory.access=allow "-Dkvorum.home=%_kv_home%" ^
  %KVORUMUTL_JAVA_OPTS% -cp "%_kv_first%%_kv_home%\lib\*" io.kvorum.utl.Main kvorumutl %*
exit /b %ERRORLEVEL%
