import { writeFile } from 'node:fs/promises'
import type { Home } from './instance.ts'

/** Returns the `java` option that registers the JCE provider after OpenJDK's twelve providers, as AWS's guide does. */
export const registerProvider = async ({ file }: Home): Promise<string> => {
  await writeFile(file('java.security'), 'security.provider.13=com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider\n')
  return `-Djava.security.properties=${file('java.security')}`
}
