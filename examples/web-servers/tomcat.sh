#!/bin/sh
# Debian's Tomcat 9 with its TLS key in the HSMs, set up as in AWS's guide. `setup` creates the key, and `serve` listens on $PORT.
set -eu
export HSM_USER=user1 HSM_PASSWORD=password1
SECURITY=-Djava.security.properties=java.security

setup() {
  hsmlab install-client --prefix "$PWD/client"
  echo security.provider.13=com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider >java.security
  rm -f site.store
  keytool -genkeypair -alias site -keyalg EC -dname CN=localhost -keystore site.store -storetype CLOUDHSM \
    -storepass changeit -keypass changeit "-J$SECURITY" -J-classpath "-J$PWD/client/java/*"
}

serve() {
  mkdir -p conf
  cat >conf/server.xml <<END
<Server port="-1">
  <Service name="Catalina">
    <Connector address="127.0.0.1" port="$PORT" scheme="https" secure="true" SSLEnabled="true" throwOnFailure="true"
      keystoreType="CLOUDHSM" keystoreFile="$PWD/site.store" keystorePass="changeit" keyPass="changeit" keyAlias="site" />
    <Engine name="Catalina" defaultHost="localhost"><Host name="localhost" /></Engine>
  </Service>
</Server>
END
  libraries=$(printf '%s:' /usr/share/java/tomcat9-*[a-z].jar)
  exec java $SECURITY -Dcatalina.home="$PWD" -cp "$libraries$PWD/client/java/*" org.apache.catalina.startup.Bootstrap start
}

"$@"
