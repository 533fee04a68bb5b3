import type { Service, Table } from '@hsmlab/aws-front'
import type { Operations } from '../model.ts'
import type { Ebs } from './ebs.ts'
import { attributeRows } from './instances/attribute-rows.ts'
import { addressRows } from './instances/address-rows.ts'
import { interfaceRows } from './instances/interface-rows.ts'
import { optionRows } from './instances/option-rows.ts'
import { profileRows } from './instances/profile-rows.ts'
import { imageRows } from './images/image-rows.ts'
import { keyPairRows } from './key-pairs/key-pair-rows.ts'
import { instanceRows } from './instances/instance-rows.ts'
import { defaultRows } from './keys/default-rows.ts'
import { snapshotRows } from './snapshots/snapshot-rows.ts'
import { tagRows } from './tags/tag-rows.ts'
import { attachRows } from './volumes/attach-rows.ts'
import { volumeRows } from './volumes/volume-rows.ts'

/** The EC2 operations on volumes, snapshots and instances. `network` has the controller's EC2 operations. */
export const volumeService = (ebs: Ebs, network: Service): Service => {
  const rows: Table<Operations> = {
    ...volumeRows(ebs),
    ...attachRows(ebs),
    ...snapshotRows(ebs),
    ...defaultRows(ebs),
    ...instanceRows(ebs, network),
    ...attributeRows(ebs, network),
    ...optionRows(ebs),
    ...profileRows(ebs),
    ...interfaceRows(ebs, network),
    ...addressRows(ebs, network),
    ...imageRows,
    ...keyPairRows(ebs),
    ...tagRows(ebs, network),
  }
  const offers = `${network.offers ?? ''} It has EBS volumes and snapshots too, and records of instances, with images and key pairs.`
  return { ...network, rows: rows as unknown as Service['rows'], offers: offers.trim() }
}
