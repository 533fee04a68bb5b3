import { clientSettingsIn } from '@hsmlab/audit'

/** Finds errors in the client settings of a data folder. */
export const settingsProblems = async (dataDirectory: string): Promise<ReadonlyArray<string>> =>
  (await clientSettingsIn(dataDirectory)).mistakes
