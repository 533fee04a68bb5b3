import { writeFileSync } from 'node:fs'
import { optionsPage, PAGE } from './support/options-page.ts'

/** The first program of `npm run docs:options`. */
writeFileSync(PAGE, optionsPage())
