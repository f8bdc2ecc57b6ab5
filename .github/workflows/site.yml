# Publishes the site on GitHub Pages, with the downloads of the newest release. docs/publish.md says how to set it up.
name: Site
on:
  release:
    types: [released]
  workflow_dispatch:
permissions:
  contents: read
concurrency: site

jobs:
  publish:
    # Without an address there is no site.
    if: vars.LOCKSTEP_SITE != ''
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.publish.outputs.page_url }}
    env:
      LOCKSTEP_SITE: ${{ vars.LOCKSTEP_SITE }}
      LOCKSTEP_FORWARDER: ${{ vars.LOCKSTEP_FORWARDER }}
      LOCKSTEP_RELEASES: https://github.com/${{ github.repository }}/releases/latest
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version-file: .nvmrc
      - run: node scripts/check-release.mjs
        env:
          CLOUDFLARE_ACCOUNT_ID: ${{ vars.CLOUDFLARE_ACCOUNT_ID }}
          HAS_CLOUDFLARE_API_TOKEN: ${{ secrets.CLOUDFLARE_API_TOKEN != '' }}
      - run: npm run site
      - uses: actions/upload-pages-artifact@v4
        with:
          path: dist/site
      - id: publish
        uses: actions/deploy-pages@v4
      - name: Publish the push forwarder
        if: vars.CLOUDFLARE_ACCOUNT_ID != ''
        run: npx wrangler@4.173.1 deploy --config dist/forwarder/wrangler.json
        env:
          CLOUDFLARE_ACCOUNT_ID: ${{ vars.CLOUDFLARE_ACCOUNT_ID }}
          CLOUDFLARE_API_TOKEN: ${{ secrets.CLOUDFLARE_API_TOKEN }}
