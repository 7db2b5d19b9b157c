@echo off
rem The command-line client for Kvorum and etcd; see "kvorumctl help".
setlocal DisableDelayedExpansion
for %%d in ("%~dp0..") do set "_kv_home=%%~fd"
set "_kv_java=java"
if not defined JAVA_HOME goto run
set "_kv_java=%JAVA_HOME:"=%\bin\java.exe"
if exist "%_kv_java%" goto run
echo kvorumctl: JAVA_HOME has no bin\java.exe; using the java on the PATH 1>&2
set "_kv_java=java"
:run

rem Java converts its arguments to the system's code page. With this copy, the program notices if characters were lost.
set _kv_arguments=%*
"%_kv_java%" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Djdk.console=java.base ^
  %KVORUMCTL_JAVA_OPTS% -cp "%_kv_home%\lib\*" io.kvorum.ctl.Main kvorumctl %*
exit /b %ERRORLEVEL%
