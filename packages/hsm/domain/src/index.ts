export {
  type AvailabilityZone,
  AvailabilityZoneCodec,
  type BackupId,
  BackupIdCodec,
  type ClusterId,
  ClusterIdCodec,
  type CommandId,
  CommandIdCodec,
  handleText,
  type HsmId,
  HsmIdCodec,
  type KeyHandle,
  KeyHandleCodec,
  LANE_SIZE,
  type Stamp,
  StampCodec,
  type Username,
  UsernameCodec,
} from './identifiers.ts'
export {
  acceptsCertificate,
  type AdmissionRefusal,
  admissionRefusal,
  type CertificateStatus,
  type HsmAtStart,
  PROGRAMS_MAX,
  type ProgramStart,
} from './admission.ts'
export {
  chooseCluster,
  type ClusterChoice,
  type ClusterDirectory,
  type ClusterNames,
  clustersAt,
  hasAddress,
  type KnownAddress,
} from './choose-cluster.ts'
export { hexDigest } from './derived-id.ts'
export { eniAddress, isHsmAddress } from './hsm-address.ts'
export { KEY_STORE_NEEDS } from './key-store-needs.ts'
