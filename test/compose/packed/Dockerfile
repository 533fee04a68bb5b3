# The Java example, with jars that contain another provider, with Java options, and with a built-in address that no HSM has.
FROM java-app
USER 0
WORKDIR /packed
COPY *.java ./
COPY --from=hsmlab /opt/cloudhsm /opt/cloudhsm
RUN javac -d . *.java && jar --create --file shaded.jar --main-class App App.class com \
    && jar --create --file nested.jar --main-class NestedLoader NestedLoader.class shaded.jar \
    && /opt/cloudhsm/bin/configure-jce -a 10.0.1.99
ENV JAVA_TOOL_OPTIONS=-Dtool JDK_JAVA_OPTIONS=-Djdk _JAVA_OPTIONS=-Dunderscore
