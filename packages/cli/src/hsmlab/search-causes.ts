/** Import this file lazily, because `hsmlab why` starts from the light bundle. */
export { searchCauses as readCauses } from '@hsmlab/audit'
