export {
  certificateIn,
  RECORD_NAME,
  settingsHomeOf,
  settingsIn,
  UNCONFIGURED_PATH,
  whyNoOpenssl,
} from './client-home.ts'
export { CLASS_NAMES, KEY_TYPE_NAMES } from './cloudhsm/key/names.ts'
export { runCloudhsmCli } from './cloudhsm/main.ts'
export { runConfigure } from './configure/main.ts'
export { dialProxy, dialSocket, type ProxySocket } from './cloudhsm/dial-proxy.ts'
export { addressRules, hostOf, isSimulated, listenerOf } from './simulated-address.ts'
