#!/bin/sh
# The override file sources this script before a user's entrypoint (docs/chaos/containers.md).
sh /opt/cloudhsm/check-mounts || exit
[ ! -e /opt/cloudhsm/lib/hsmlab/check-processor ] || . /opt/cloudhsm/lib/hsmlab/check-processor

# An application's jar usually contains AWS's provider, and only the boot class path takes precedence over it. Compose could only replace a
# variable, so the option is appended here. Of Java's three variables, a start script is least likely to set this one.
export _JAVA_OPTIONS="${_JAVA_OPTIONS:+$_JAVA_OPTIONS }-Xbootclasspath/a:/opt/cloudhsm/lib/cloudhsm-jce.jar"
