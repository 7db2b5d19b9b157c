@echo off
rem Starts a member; --help lists the settings. JVM options come from conf\jvm.options and KVORUM_JAVA_OPTS.
setlocal DisableDelayedExpansion
for %%d in ("%~dp0..") do set "_kv_home=%%~fd"
set "_kv_java=java"
if not defined JAVA_HOME goto run
set "_kv_java=%JAVA_HOME:"=%\bin\java.exe"
if exist "%_kv_java%" goto run
echo kvorum: JAVA_HOME has no bin\java.exe; using the java on the PATH 1>&2
set "_kv_java=java"
:run

rem The first jar in this list names the build's other jars in its manifest, so jars left over from another release cannot hide them.
set "_kv_first="
if exist "%_kv_home%\lib\jars.txt" for /f "usebackq delims=:" %%j in ("%_kv_home%\lib\jars.txt") do set "_kv_first=%_kv_home%\%%j;"

rem The user's options lose their quotes here, so that they can be quoted as a whole.
set "_kv_given=-"
if defined JAVA_TOOL_OPTIONS set "_kv_given=%_kv_given% %JAVA_TOOL_OPTIONS:"=%"
if defined JDK_JAVA_OPTIONS set "_kv_given=%_kv_given% %JDK_JAVA_OPTIONS:"=%"
if defined KVORUM_JAVA_OPTS set "_kv_given=%_kv_given% %KVORUM_JAVA_OPTS:"=%"
if defined _JAVA_OPTIONS set "_kv_given=%_kv_given% %_JAVA_OPTIONS:"=%"
set "_kv_rest=%_kv_given%"

rem The JVM reads the first two variables before its command line, so the heap sizes are repeated after the file's options.
set "_kv_heap="
set "_kv_free_min=40"
set "_kv_free_max=40"
:option
set "_kv_given=%_kv_rest%"
set "_kv_rest="
for /f "tokens=1,*" %%a in ("%_kv_given%") do (
  set "_kv_option=%%a"
  set "_kv_rest=%%b"
)
if "%_kv_option:~0,3%"=="-Xm" set "_kv_heap=%_kv_heap% %_kv_option%"
if "%_kv_option:~0,7%"=="-XX:Max" set "_kv_heap=%_kv_heap% %_kv_option%"
if "%_kv_option:~0,11%"=="-XX:MinHeap" set "_kv_heap=%_kv_heap% %_kv_option%"
if "%_kv_option:~0,20%"=="-XX:MinHeapFreeRatio" set "_kv_free_min=%_kv_option:~21%"
if "%_kv_option:~0,20%"=="-XX:MaxHeapFreeRatio" set "_kv_free_max=%_kv_option:~21%"
rem -Xms0 cancels the file's minimum and initial size, which would contradict these options or take precedence.
if "%_kv_option:~0,15%"=="-XX:InitialHeap" set "_kv_heap=-Xms0 %_kv_heap% %_kv_option%"
if "%_kv_option:~0,15%"=="-XX:MinHeapSize" set "_kv_heap=-Xms0 %_kv_heap%"
if "%_kv_option:~0,14%"=="-XX:InitialRAM" set "_kv_heap=-Xms0 %_kv_heap%"
if defined _kv_rest goto option

rem The JVM does not start if the minimum of free heap is above the maximum. The limit that the user has set follows these two.
set /a "_kv_half=_kv_free_max / 2"
set /a "_kv_excess=_kv_free_min - _kv_free_max"
if %_kv_excess% GTR 0 set "_kv_heap=-XX:MinHeapFreeRatio=%_kv_half% -XX:MaxHeapFreeRatio=%_kv_free_min% %_kv_heap%"

rem A second JVM would find the member's JMX port in use, and exit. Renaming the properties disables them.
if not defined KVORUM_JAVA_OPTS goto start
for %%c in (restore await-founders -h --help --version --print-config) do if "%~1"=="%%c" goto withoutjmx
goto start
:withoutjmx
set KVORUM_JAVA_OPTS=%KVORUM_JAVA_OPTS:-Dcom.sun.management.=-Dkvorum.unused.%

:start
"%_kv_java%" -Dsun.net.inetaddr.ttl=1 "@%_kv_home%\conf\jvm.options" "-Dkvorum.home=%_kv_home%" ^
  %_kv_heap% %KVORUM_JAVA_OPTS% -cp "%_kv_first%%_kv_home%\lib\*" io.kvorum.server.Main %*
exit /b %ERRORLEVEL%
