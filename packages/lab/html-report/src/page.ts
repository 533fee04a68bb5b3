import { html, type Markup } from './markup.ts'
import { STYLE } from './style.ts'

/** The frame of every report: an HTML page with hsmlab's name at its top, which loads no other files. */
export const htmlPage = (title: string, body: Markup, ownStyle = ''): string => `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${html`${title}`.markup}</title>
<style>${STYLE}${ownStyle}</style>
</head>
<body><main>
<p class="brand"><b>hsmlab</b> <span>AWS CloudHSM simulator</span></p>
${body.markup}
</main></body>
</html>
`
