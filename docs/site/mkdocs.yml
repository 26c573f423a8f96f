# Use `make site`: build_site.py adds the pages, and the navigation of docs/README.md.
site_name: Kalpis
strict: true
use_directory_urls: false   # so that links work without a web server
theme:
  name: material
  custom_dir: theme
  font: false               # the default fonts come from Google
  logo: assets/kalpis.svg
  favicon: assets/kalpis.svg
  features: [navigation.tabs]
extra_css: [manual.css]
markdown_extensions:
  - attr_list
  - sane_lists
  - toc: {permalink: true, toc_depth: 3}
  - pymdownx.highlight: {use_pygments: false}
  - pymdownx.superfences:
      custom_fences:
        # With the class "mermaid", the theme would load that library from another site.
        - name: mermaid
          class: diagram
          format: !!python/name:pymdownx.superfences.fence_div_format
