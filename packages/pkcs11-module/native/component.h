/*
 * Selects which CloudHSM client library is built. Each has its own settings file, log and configure tool.
 * Never include this file from a header: c-library.mjs compiles the sources that do not name it once for all libraries.
 */
#ifndef HSMLAB_COMPONENT_H
#define HSMLAB_COMPONENT_H

#ifndef COMPONENT
#define COMPONENT "pkcs11"
#define LIBRARY "libhsmlab_pkcs11"
#endif

#define SETTINGS_NAME "cloudhsm-" COMPONENT ".cfg"
#define LOG_NAME "cloudhsm-" COMPONENT ".log"
#define CONFIGURE_TOOL "configure-" COMPONENT

#endif
