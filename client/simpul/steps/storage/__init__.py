"""The journal: what its entries mean, and the requests that read and write them."""
