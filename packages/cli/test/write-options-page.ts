import { writeFileSync } from 'node:fs'
import { EVENTS_PAGE, eventsPage } from './support/events-page.ts'
import { optionsPage, PAGE } from './support/options-page.ts'

/** The program behind `npm run docs:options`. */
writeFileSync(PAGE, optionsPage())
writeFileSync(EVENTS_PAGE, eventsPage())
