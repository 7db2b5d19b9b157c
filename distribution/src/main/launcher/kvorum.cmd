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

"%_kv_java%" -Dsun.net.inetaddr.ttl=1 "@%_kv_home%\conf\jvm.options" "-Dkvorum.home=%_kv_home%" ^
  %KVORUM_JAVA_OPTS% -cp "%_kv_home%\lib\*" io.kvorum.server.Main %*
exit /b %ERRORLEVEL%
