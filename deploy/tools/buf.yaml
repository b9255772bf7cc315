version: v2
modules:
  - path: .
    excludes: [deploy, gateway/web]
lint:
  use: [MINIMAL]
  except: [PACKAGE_DIRECTORY_MATCH, PACKAGE_SAME_DIRECTORY]
