@echo off
rem Vitrine's launcher: finds a Java 25 or newer, then runs the application on it.
rem Delayed expansion would remove the exclamation marks from names of folders.
setlocal disabledelayedexpansion
rem The short form of the path: Java cannot read letters that the system's code page lacks.
for %%h in ("%~dp0..") do set "vitrine_home=%%~fsh"
if exist "%vitrine_home%\lib\vitrine.options" goto find_java
echo Vitrine cannot start without its folder lib. Unpack the whole archive, then start bin\vitrine.bat in the new folder. 1>&2
goto refuse

:find_java
set "java_found="
if defined JAVA_HOME set "candidate=%JAVA_HOME:"=%"
if defined JAVA_HOME call :consider
set "on_path=%PATH:"=%"
for %%p in ("%on_path:;=" "%") do (
    set "candidate=%%~p\.."
    call :consider
)
rem Every vendor has a folder, and in it one for each version.
if not defined java_found call :consider_vendors "%ProgramFiles%"
if not defined java_found call :consider_vendors "%LocalAppData%\Programs"
if not defined java_found call :consider_versions "%USERPROFILE%\.jdks"
if not defined java_found call :consider_versions "%USERPROFILE%\.gradle\jdks"
if defined java_found goto start
echo Vitrine needs Java 25 or newer for x64 and found none: install a JDK 25, for example Temurin from https://adoptium.net, or set JAVA_HOME to one. 1>&2

:refuse
rem After a double click the sentence would vanish with its window.
if "%~1"=="" pause
exit /b 2

:start
rem The download for all systems has a folder with JavaFX for each of them.
set "modules=%vitrine_home%\lib"
if exist "%modules%\javafx\win" set "modules=%modules%;%modules%\javafx\win"

rem The simulator computes for long and needs the JVM's defaults. So does a user who chooses a collector.
set light="@%vitrine_home%\lib\light.options"
if "%~1"=="simulate" set "light="
if "%~1"=="serve" set light=%light% -XX:TieredStopAtLevel=4
set chosen=-%VITRINE_OPTS% %JDK_JAVA_OPTIONS% %JAVA_TOOL_OPTIONS% %_JAVA_OPTIONS%
set "chosen=%chosen:"=%"
if not "%chosen:GC=%"=="%chosen%" set "light="

rem The AOT cache makes the start faster. The first window makes one for this build, folder and Java.
set "aot="
if not defined LocalAppData goto run
for %%j in ("%vitrine_home%\lib\vitrine.jar") do set "key=%%~zj-%%~tj-%vitrine_home%"
for %%j in ("%java_found%\lib\modules") do set "key=%%~zj-%key%"
set "key=%key:\=-%"
set "key=%key:/=%"
set "key=%key::=%"
for %%j in ("%LocalAppData%") do set "cache=%%~fsj\vitrine-cache\%key:~0,150%.aot"
set aot="-Dvitrine.cache.missing=%cache%"
if exist "%cache%" set aot="-XX:AOTCache=%cache%" "-Xlog:aot*=off"

:run
"%java_found%\bin\java.exe" "@%vitrine_home%\lib\vitrine.options" %light% %aot% %VITRINE_OPTS% "-Dvitrine.home=%vitrine_home%" --module-path "%modules%" --module dev.vitrine %*
set "exit_code=%errorlevel%"
if not "%exit_code%"=="0" if "%~1"=="" pause
exit /b %exit_code%

rem A folder that does not exist or must not be read leaves the current one as it was.
:consider_vendors
pushd "%~1" 2>nul
if /i not "%cd%"=="%~f1" exit /b 0
for /d %%v in (*) do call :consider_versions "%%~fv"
popd
exit /b 0

:consider_versions
pushd "%~1" 2>nul
if /i not "%cd%"=="%~f1" exit /b 0
for /d %%d in (*) do (
    set "candidate=%%~fd"
    call :consider
)
popd
exit /b 0

rem Takes the Java home in candidate if it is the first that is new enough. JavaFX does not exist for
rem Windows on ARM64, which can run a Java for x64.
:consider
if defined java_found exit /b 0
if not exist "%candidate%\bin\java.exe" exit /b 0
if not exist "%candidate%\release" exit /b 0
set "version=0"
set "processor="
for /f "usebackq tokens=1,2 delims==" %%k in ("%candidate%\release") do (
    if "%%k"=="JAVA_VERSION" set "version=%%~l"
    if "%%k"=="OS_ARCH" set "processor=%%~l"
)
if "%processor%"=="aarch64" exit /b 0
for /f "delims=.-+" %%m in ("%version%") do if %%m geq 25 set "java_found=%candidate%"
exit /b 0
