package duty

import _ "teahouse/node/table"
