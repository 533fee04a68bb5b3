import type { HsmInfo } from '@hsmlab/protocol'

type Hardware = Omit<HsmInfo, 'hsmId' | 'serialNumber' | 'fipsState'>

/** The hardware of an hsm1.medium, as "cluster hsm-info" of CloudHSM CLI prints it. */
const CNN35XX: Hardware = {
  vendor: 'Marvell Semiconductors, Inc.',
  model: 'NITROX-III CNN35XX-NFBE',
  hardwareVersionMajor: '5',
  hardwareVersionMinor: '3',
  firmwareVersionMajor: '2',
  firmwareVersionMinor: '6',
  firmwareBuildNumber: '16',
  firmwareId: 'CNN35XX-NFBE-FW-2.06-16',
}

/**
 * An hsm2m.medium is a LiquidSecurity 2. AWS publishes no `hsm-info` of it. Model and firmware version come from its
 * PKCS#11 tokens. Unknown fields are 0. The firmware id has the form of an hsm1.medium's.
 */
const LIQUID_SECURITY_2: Hardware = {
  vendor: 'Marvell Semiconductors, Inc.',
  model: 'LS2',
  hardwareVersionMajor: '0',
  hardwareVersionMinor: '0',
  firmwareVersionMajor: '10',
  firmwareVersionMinor: '23',
  firmwareBuildNumber: '0',
  firmwareId: 'LS2-FW-10.23-0',
}

/** The hardware of an HSM type, for `cluster hsm-info` and PKCS#11 tokens. */
export const hardwareOf = (hsmType: string): Hardware => (hsmType === 'hsm1.medium' ? CNN35XX : LIQUID_SECURITY_2)
