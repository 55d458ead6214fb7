package defaults

// specialClaims are about the meaning of null, -1, 0 and empty values in requests.
var specialClaims = []claim{}
