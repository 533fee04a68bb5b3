export { type SoftCluster, softCluster } from './soft-cluster.ts'
